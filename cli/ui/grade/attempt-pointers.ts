import { basename, join } from "node:path";
import { canonicalPath, shellWord, withSlashes } from "../../../graders/files/index.ts";
import { attemptName, type GradeReport, languageOf } from "../../../graders/model/index.ts";

/** A command for the attempt that was graded. */
export function attemptCommand({ kata, subject }: GradeReport, command: "grade" | "debug"): string {
  const usualName = attemptName(kata, languageOf(subject.file));
  const isUsual = subject.file.endsWith(join("/", kata, usualName));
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
