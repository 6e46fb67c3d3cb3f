import type { GradeReport, KataLevel } from "../../../graders/index.ts";
import { wrap } from "../terminal/wrap.ts";

/** "level 1 in 8 min, level 2 in 14 min". */
export function levelMinutesText(minutes: readonly (number | null)[]): string[] {
  return minutes.map((it, at) => `level ${at + 1} ${it === null ? "passed" : `in ${it} min`}`);
}

/** The current level and those passed, or undefined if the attempt has no levels. */
export function levelsText({ levels }: GradeReport): string | undefined {
  if (levels === undefined) return undefined;
  const passed =
    levels.minutes.length === 0 ? "" : ` Passed: ${levelMinutesText(levels.minutes).join(", ")}.`;
  return `Level ${levels.judged} of ${levels.of}.${passed}`;
}

/** What to do when a level has just opened, or its methods are still missing. */
export function levelStep({
  kata,
  levels,
  verdict,
  typeProblems,
  reason,
}: GradeReport): string | undefined {
  if (levels === undefined) return undefined;
  const { judged, of, minutes } = levels;
  if (verdict === "passed" && judged < of) {
    return minutes.length < judged
      ? `To open the next level: kata grade ${kata}`
      : `Level ${judged + 1} is open: kata show ${kata}`;
  }
  const lacksMethods =
    reason === "missing-export" ||
    typeProblems.some(({ message }) => message.includes("does not fit the stub"));
  return judged > 1 && lacksMethods
    ? `What level ${judged} adds is in level-${judged}.ts, next to your file.`
    : undefined;
}

/** Announces a new level until its methods exist: that they are missing is not the candidate's mistake. */
export function levelOpening(
  { levels, verdict, reason, typeProblems }: GradeReport,
  all: readonly KataLevel[],
  columns: number,
): string | undefined {
  const passed = levels?.minutes.length ?? 0;
  const next = all[passed];
  const isUnwritten =
    reason === "missing-export" ||
    (typeProblems.length > 0 &&
      typeProblems.every(({ message }) => message.includes("is missing")));
  if (next === undefined || passed === 0 || !(isUnwritten || verdict === "passed"))
    return undefined;
  const { title, task, methods } = next;
  const paragraphs = [
    `Passed: ${levelMinutesText(levels?.minutes ?? []).join(", ")}.`,
    `Level ${passed + 1} of ${all.length}: ${title}. ${task}`,
    ...(methods.length === 0
      ? []
      : [`Add ${methods.join(", ")} from level-${passed + 1}.ts, next to your file.`]),
    "The rules are at the end of README.md.",
  ];
  return `${paragraphs.map((text) => wrap(text, columns)).join("\n\n")}\n`;
}
