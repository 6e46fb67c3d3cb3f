import { type GradeReport, withoutControls } from "../../../graders/model/index.ts";
import { MARKS } from "../text/marks.ts";
import type { Style } from "../text/style.ts";
import { wrap } from "../text/wrap.ts";
import { stripMarkdown } from "./grade-facts.ts";

export const UNWRITTEN_LEVELS_NOTE =
  "This grade covers the levels that your code implements. If you have solved the kata before, it stays solved.";

interface LevelRequest {
  readonly title: string;
  readonly paragraphs: readonly string[];
}

/** What each level asks for that the attempt has no code for. */
export function levelRequests({ unwrittenLevels = [] }: GradeReport): LevelRequest[] {
  return unwrittenLevels.map(({ level, title, task, adds }) => ({
    title: withoutControls(`Level ${level} is not in your code yet: ${title}`),
    paragraphs: [stripMarkdown(task), `Add ${adds.join(" and ")}.`].map(withoutControls),
  }));
}

export function unwrittenLevelsBlock(report: GradeReport, style: Style, width: number): string {
  return levelRequests(report)
    .flatMap(({ title, paragraphs }) => [
      wrap(style.bold(title), width, `${style.yellow(MARKS.warning)} `, "  "),
      ...paragraphs.map((text) => wrap(text, width, "  ")),
    ])
    .join("\n");
}
