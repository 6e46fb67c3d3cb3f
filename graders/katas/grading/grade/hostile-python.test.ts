import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import { attemptThatRuns, HOSTILE_PYTHON } from "../../../fixtures/hostile-python.ts";
import { loadKataAt } from "../../catalog/catalog.ts";
import { runSpec, type SpecRun } from "../run/run-spec.ts";
import { gradeAttempt } from "./grade-attempt.ts";

const kata = loadKataAt(PACKAGE_ROOT, { chapter: "caching", slug: "lru-cache" });
const dir = makeScratchFolder("hostile-python");
afterAll(() => removeScratchFolder(dir));

const only = "any-capacity";
const cases = Object.entries(HOSTILE_PYTHON).map(([name, it], at) => {
  const file = join(dir, `attempt_${at}.py`);
  writeFileSync(file, attemptThatRuns(it.code));
  return { name, file, ...it };
});
const [rejected, ...alsoRejected] = cases.filter(({ reason }) => reason === "rejected");

test.for([rejected!, ...cases.filter(({ reason }) => reason !== "rejected")])(
  "Python gets a named failure for $name",
  async ({ file, reason, says }) => {
    const report = await gradeAttempt({ kata, file, budget: false, only });
    const { detail, denials, typeProblems, properties } = report;
    expect(
      JSON.stringify([
        detail,
        denials,
        typeProblems,
        properties.map((it) => [it.failure?.actual, it.failure?.traceback]),
      ]),
    ).toContain(says);
    expect(report).toMatchObject({ reason, score: { points: 0 } });
  },
);

// These only raise an exception, so they can share a worker.
describe("one Python outlasts all of these, and names the failure", () => {
  let run: SpecRun;
  beforeAll(async () => {
    const subjects = alsoRejected.map(({ name, file }) => ({ name, file }));
    run = await runSpec(kata, { slug: kata.slug, subjects, exports: ["LruCache"], seed: 1, only });
  });

  test.for(alsoRejected)("$name", ({ name, says }) => {
    const { end, records } = run.subjects.get(name)!;
    expect(end).toEqual({ kind: "complete" });
    const { outcome, failure } = records.find(({ id }) => id === only)!;
    expect(outcome).toBe("errored");
    expect(`${failure?.actual} ${failure?.traceback}`).toContain(says);
  });
});
