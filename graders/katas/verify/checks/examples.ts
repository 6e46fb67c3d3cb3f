import { existsSync, readFileSync } from "node:fs";
import { lineOf, type Finding } from "../../../model/finding.ts";
import { runExamples } from "../../grading/run/run-examples.ts";
import { correctSubjects, type Trial } from "../evidence.ts";

const MIN_TESTS = 3;
const MAX_TESTS = 6;

/** There are a few example tests; every right answer passes them all, and the stub passes none. */
export const examples = {
  id: "examples",
  async find({ kata, job, signal }: Trial): Promise<Finding[]> {
    const file = kata.paths.examples;
    const finding = (message: string, fix: string, line = 1): Finding => ({
      check: "examples",
      file,
      line,
      message,
      fix,
    });
    const maxTests = Math.max(MAX_TESTS, MIN_TESTS * (kata.manifest.levels?.length ?? 0));
    const advice = `Write ${MIN_TESTS} to ${maxTests} vitest tests that import ./stub.ts, in the order one would build it.`;
    if (!existsSync(file)) return [finding("is missing", advice)];

    const subjects = [kata.stub, ...correctSubjects(kata)];
    const { tests, problem, reason } = await job(() => runExamples(kata, subjects, signal));
    if (problem !== undefined || reason !== "exited") {
      const why = reason === "exited" ? problem?.split("\n", 1)[0] : reason;
      return [finding(`the example tests do not finish: ${why}`, "Make them load and return.")];
    }
    const source = readFileSync(file, "utf8");
    const onStub = tests.filter(({ suite }) => suite === kata.stub.name);
    const onRight = tests.filter(({ suite }) => suite !== kata.stub.name);
    return [
      ...(onStub.length < MIN_TESTS || onStub.length > maxTests
        ? [finding(`the number of tests is ${onStub.length}`, advice)]
        : []),
      ...onStub
        .filter(({ failure }) => failure === undefined)
        .map(({ name }) =>
          finding(
            `the stub passes "${name}"`,
            "Assert a result, or the class of the error.",
            lineOf(source, name),
          ),
        ),
      ...(kata.manifest.polishExamples ?? [])
        .filter((name) => !onStub.some((test) => test.name === name))
        .map((name) =>
          finding(`there is no test "${name}"`, "Correct polishExamples in kata.json."),
        ),
      ...onRight
        .filter(({ failure }) => failure !== undefined)
        .map(({ suite, name, failure }) =>
          finding(
            `${suite} fails "${name}": ${failure}`,
            "Expect only what the rules promise.",
            lineOf(source, name),
          ),
        ),
    ];
  },
};
