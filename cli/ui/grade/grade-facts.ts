import { basename, join } from "node:path";
import {
  shellWord,
  canonicalPath,
  nameOf,
  withSlashes,
  type GradeReport,
} from "../../../graders/index.ts";

/** The note on budgets in a pack for students. */
export const ADVISORY =
  "These budgets are estimates, against figures from your teacher's machine. Your teacher's run counts.";

/** A command for the attempt that was graded. */
export function attemptCommand({ kata, subject }: GradeReport, command: "grade" | "debug"): string {
  const isUsual = subject.file.endsWith(join("/", kata, `${nameOf(kata)}.ts`));
  return `kata ${command} ${kata}${isUsual ? "" : ` --file ${shellWord(subject.file)}`}`;
}

/** The command that reproduces one failure. */
export function replayCommand(
  report: GradeReport,
  token: string,
  command: "grade" | "debug" = "grade",
): string {
  return `${attemptCommand(report, command)} --replay ${token}`;
}

/** Where in the attempt an exception came from. */
export function frameIn(file: string, stack: string | undefined): string | undefined {
  // A stack names a file by its real path, with slashes. The file of a stored report may be gone.
  for (const name of [canonicalPath(file), file].map((path) => withSlashes(path))) {
    const frame = stack?.split("\n").find((line) => line.includes(name));
    if (frame !== undefined) return frame.trim().replace(name, () => basename(name));
  }
  return undefined;
}

/** Strips bold markers and escapes from a sentence or two of Markdown. */
export function stripMarkdown(markdown: string): string {
  return markdown.replaceAll("**", "").replace(/\\([*_])/g, "$1");
}

/** Rounds points to one decimal. */
export function formatPoints(points: number): string {
  return String(Math.round(points * 10) / 10);
}
