import { pathFrom, shellWord } from "../../../../graders/files/index.ts";
import { plural, withoutControls } from "../../../../graders/model/index.ts";
import { isBackup } from "../../../../graders/records/index.ts";
import type { Regraded } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { MARKS } from "../../../ui/text/marks.ts";
import { createStyle } from "../../../ui/text/style.ts";
import { wrap } from "../../../ui/text/wrap.ts";

/** One regraded attempt, with its new and previous results. */
export function regradeLine(
  { kata, file, before, after, problem, isByNewerSpec, isWorse, unwrittenLevels = [] }: Regraded,
  { columns, color, cwd }: Pick<CliContext, "columns" | "color" | "cwd">,
): string {
  const style = createStyle(color);
  const mark = isWorse ? style.red(MARKS.bad) : after === undefined ? MARKS.warning : MARKS.good;
  const now =
    after === undefined
      ? `not graded: ${withoutControls(problem ?? "")}`
      : `${wordFor(after)}, ${after.points} points`;
  const isSame =
    before?.points === after?.points &&
    before?.verdict === after?.verdict &&
    before?.solved === after?.solved;
  const previous =
    before === undefined
      ? "no earlier full grade"
      : isSame
        ? "as before"
        : `before ${wordFor(before)}, ${before.points} points`;
  const spec = isByNewerSpec ? ", a newer version" : "";
  const backup = isBackup(file) ? `, from ${pathFrom(cwd, file)}` : "";
  const lines = [
    wrap(`${kata}: ${now} (${previous}${spec})${backup}`, columns, `${mark} `, "  "),
    ...unwrittenLevels.map((level) =>
      wrap(
        `Level ${level} is not in your code, so it was left out. A solved kata stays solved. See what to add: kata grade ${kata}`,
        columns,
        "  ",
      ),
    ),
  ];
  return `${lines.join("\n")}\n`;
}

function wordFor({ solved, reason, verdict }: NonNullable<Regraded["after"]>): string {
  return solved ? "solved" : (reason?.replace("rejected", "not solved") ?? verdict);
}

/** How many attempts were regraded, and which got worse. */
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
  const seeWhy = first === undefined ? "" : ` See why: kata grade ${first.kata}${backup}`;
  return `${wrap(`Graded ${count} again. ${next}${seeWhy}`, columns)}\n`;
}
