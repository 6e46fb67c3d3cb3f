import { EXIT, type ExitCode } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { untilInterrupted } from "../terminal/interrupt.ts";
import { LiveLine } from "../terminal/live-line.ts";
import { MARKS } from "../terminal/marks.ts";
import { createStyle } from "../terminal/style.ts";
import { wrap } from "../terminal/wrap.ts";
import { examine, type Diagnosis } from "./examine.ts";
import { TRIAL_KATA } from "./trial-grade.ts";

/** Says whether this machine can grade, and what weakens a grade. */
export async function run(ctx: CliContext, { json }: ArgsOf<"doctor">): Promise<ExitCode> {
  const line = new LiveLine(ctx);
  line.show(`Grading our solution to ${TRIAL_KATA}…`);
  const diagnoses = await untilInterrupted((signal) => examine(ctx, signal)).finally(() =>
    line.clear(),
  );
  const blocked = diagnoses.some((diagnosis) => diagnosis.state === "bad");
  if (json === true) {
    const report = { schemaVersion: 1, canGrade: !blocked, diagnoses };
    ctx.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
  } else {
    const style = createStyle(ctx.color);
    const marks = {
      good: style.green(MARKS.good),
      warning: style.yellow(MARKS.warning),
      bad: style.red(MARKS.bad),
    };
    for (const { state, text } of diagnoses) {
      ctx.stdout.write(`${wrap(text, ctx.columns, `${marks[state]} `, "  ")}\n`);
    }
    ctx.stdout.write(`\n${wrap(verdict(diagnoses), ctx.columns)}\n`);
  }
  return blocked ? EXIT.usage : EXIT.ok;
}

export function verdict(diagnoses: readonly Diagnosis[]): string {
  const states = diagnoses.map(({ state }) => state);
  if (states.includes("bad")) return `Grading cannot work yet: see ${MARKS.bad} above.`;
  if (!diagnoses.some(({ id, state }) => id === "grade" && state === "good"))
    return "Grading could not be confirmed. Close programs and run kata doctor again.";
  if (states.includes("warning"))
    return `You can grade, but see the warnings (${MARKS.warning}) above.`;
  return "Everything works. Get started: kata start bloom-filter";
}
