import { pathFrom } from "../../../graders/files/index.ts";
import { type GradeReport, withoutControls } from "../../../graders/model/index.ts";
import { MARKS } from "../text/marks.ts";
import type { Style } from "../text/style.ts";
import { wrap } from "../text/wrap.ts";
import { isPython } from "./grade-facts.ts";

/** The forbidden uses and type errors that keep an attempt from being graded, `max` of each. */
export function problemsBlock(
  { denials, typeProblems, subject }: GradeReport,
  max: number,
  cwd: string,
  style: Style,
  width: number,
): string {
  const entry = (
    { file, line, column }: { file: string; line: number; column: number },
    name: string,
    text: string,
  ): string =>
    `  ${style.red(MARKS.bad)} ${pathFrom(cwd, file)}:${line}:${column}  ${name}\n` +
    wrap(withoutControls(text), width, "    ");
  const list = (title: string, entries: readonly string[]): string[] => {
    if (entries.length === 0) return [];
    const more = entries.length > max ? [`  … and ${entries.length - max} more`] : [];
    return [[style.bold(title), ...entries.slice(0, max), ...more].join("\n")];
  };
  const uses = denials.map((use) =>
    entry(
      use,
      style.bold(withoutControls(use.what)),
      `Not allowed: ${use.why}. Instead, ${use.instead}.`,
    ),
  );
  const errors = typeProblems.map((error) => entry(error, style.dim(error.code), error.message));
  return [
    ...list("Not allowed", uses),
    ...list(isPython({ subject }) ? "Syntax" : "Types", errors),
  ].join("\n\n");
}
