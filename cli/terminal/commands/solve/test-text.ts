import type { ExampleRun } from "../../../../graders/katas/index.ts";
import { withoutControls } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { MARKS } from "../../../ui/text/marks.ts";
import { createStyle } from "../../../ui/text/style.ts";

/** The results of one file of Python tests. A failure that repeats the one before it is not printed again. */
export function testRunText(
  file: string,
  { tests, problem, output }: ExampleRun,
  { color }: Pick<CliContext, "color">,
): string {
  const style = createStyle(color);
  const results = tests.flatMap(({ name, failure, polish }, at) => {
    const title = withoutControls(polish === true ? `${name} (polish)` : name);
    if (failure === undefined) return `  ${style.green(MARKS.good)} ${title}`;
    const mark = polish === true ? style.yellow(MARKS.warning) : style.red(MARKS.bad);
    return [
      `  ${mark} ${title}`,
      ...(failure === tests[at - 1]?.failure ? [] : [indented(failure)]),
    ];
  });
  const lines = [
    style.bold(withoutControls(file)),
    ...results,
    ...(problem === undefined ? [] : [indented(problem)]),
    ...(output.trim() === "" ? [] : ["  Your code printed:", indented(output)]),
  ];
  return `${lines.join("\n")}\n\n`;
}

export function testSummary(runs: readonly ExampleRun[]): { text: string; passed: boolean } {
  if (runs.some(({ problem }) => problem !== undefined))
    return { text: "The tests could not run to their end.", passed: false };
  const tests = runs.flatMap((run) => run.tests);
  if (tests.length === 0)
    return {
      text: "No test matches. Tests are in the files test_*.py next to your attempt.",
      passed: false,
    };
  const failed = tests.filter(({ failure }) => failure !== undefined);
  const isPolishLeft = failed.length > 0 && failed.every(({ polish }) => polish);
  const count = `Tests passed: ${tests.length - failed.length} of ${tests.length}.`;
  return {
    text: isPolishLeft ? `${count} The rest is polish, which can wait.` : count,
    passed: failed.length === 0,
  };
}

function indented(text: string): string {
  return withoutControls(text).trimEnd().replaceAll(/^/gm, "      ");
}
