import { existsSync, readFileSync } from "node:fs";
import { readPythonNotes } from "../../../graders/katas/index.ts";
import { type KataPaths, languageOf } from "../../../graders/model/index.ts";

const FOR_PYTHON =
  "These notes describe our TypeScript solution. Names and details may differ in Python.";

/** The notes on our solution, as Markdown. A pack's kata may have no notes, or none of its own for Python. */
export function readNotes(paths: KataPaths): string {
  const notes = existsSync(paths.notes) ? readFileSync(paths.notes, "utf8") : "";
  if (languageOf(paths.reference) === "typescript") return notes;
  const own = readPythonNotes(paths);
  if (own !== undefined) return own.markdown;
  return notes === "" ? "" : notes.replace(/^(?:# .*\s+)?/, `$&_${FOR_PYTHON}_\n\n`);
}
