import { plural } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { isBackup } from "../record/graded-file.ts";
import { MARKS } from "../terminal/marks.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { shellWord } from "../terminal/shell-word.ts";
import { createStyle, withoutControls } from "../terminal/style.ts";
import { wrap } from "../terminal/wrap.ts";
import type { Regraded } from "./regrade-attempts.ts";

/** One attempt that was graded again: what it is worth now, and what it was worth before. */
export function regradeLine(
  { kata, file, before, after, problem, isByNewerSpec, isWorse }: Regraded,
  { columns, color, cwd }: Pick<CliContext, "columns" | "color" | "cwd">,
): string {
  const style = createStyle(color);
  const mark = isWorse ? style.red(MARKS.bad) : after === undefined ? MARKS.warning : MARKS.good;
  const now =
    after === undefined
      ? `not graded: ${withoutControls(problem ?? "")}`
      : `${after.reason ?? after.verdict}, ${after.points} points`;
  const isSame = before?.points === after?.points && before?.verdict === after?.verdict;
  const then =
    before === undefined
      ? "no earlier full grade"
      : isSame
        ? "as before"
        : `before ${before.reason ?? before.verdict}, ${before.points} points`;
  const spec = isByNewerSpec ? ", a newer spec" : "";
  const backup = isBackup(file) ? `, from ${pathFrom(cwd, file)}` : "";
  return `${wrap(`${kata}: ${now} (${then}${spec})${backup}`, columns, `${mark} `, "  ")}\n`;
}

/** How many were graded again, and what to look at. */
export function regradeSummary(
  done: readonly Regraded[],
  { columns, cwd }: Pick<CliContext, "columns" | "cwd">,
): string {
  const worse = done.filter(({ isWorse }) => isWorse);
  const graded = done.filter(({ after }) => after !== undefined).length;
  const count = `${graded} ${plural(graded, "attempt")}`;
  const [first] = worse;
  const next =
    first === undefined
      ? "No score went down."
      : `Worse: ${worse.map(({ kata }) => kata).join(", ")}.`;
  const backup =
    first && isBackup(first.file) ? ` --file ${shellWord(pathFrom(cwd, first.file))}` : "";
  const look = first === undefined ? "" : ` See why: kata grade ${first.kata}${backup}`;
  return `${wrap(`Graded ${count} again. ${next}${look}`, columns)}\n`;
}
