import { EXIT, type ExitCode } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { withProgress } from "../../dialogues/with-progress.ts";
import { MARKS } from "../../../ui/text/marks.ts";
import { createStyle } from "../../../ui/text/style.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import type { ArgsOf } from "../args-of.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { diagnose } from "./diagnose.ts";
import { TRIAL_KATA } from "./trial-grade.ts";
import type { DOCTOR } from "./usage.ts";

/** Reports whether this machine can grade, and anything that makes grades less reliable. */
export async function run(ctx: CliContext, { json }: ArgsOf<typeof DOCTOR>): Promise<ExitCode> {
  const diagnoses = await withProgress(ctx, `Grading our solution to ${TRIAL_KATA}…`, (signal) =>
    diagnose(ctx, signal),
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
    ctx.stdout.write("\nTab completion for your shell: kata completion --help\n");
    ctx.stdout.write(`${wrap(verdict(diagnoses), ctx.columns)}\n`);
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
  return "Everything works. Get started: kata open";
}
