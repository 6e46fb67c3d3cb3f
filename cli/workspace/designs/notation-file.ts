import { readFileSync } from "node:fs";
import { join } from "node:path";
import { NOTATION_FILE, notationOf } from "../../../graders/designs/index.ts";
import { createFile, isFile, replaceChosenFile } from "../../../graders/files/index.ts";
import { matchesChecksum, withChecksum } from "./text-checksum.ts";

/** The file that a blank sheet links to. */
export function notationFileText(): string {
  return withChecksum(`# How to fill in a worksheet\n\n${notationOf()}\n`);
}

/**
 * Puts the notation into the folder of a sheet that links to it, or brings it up to date there.
 * @returns `taken` if a file of that name is the user's own, or has the user's notes. It then stays as it is.
 */
export function keepNotationBeside(sheet: string, folder: string): "kept" | "taken" | "unneeded" {
  if (!sheet.includes(`](${NOTATION_FILE})`)) return "unneeded";
  const file = join(folder, NOTATION_FILE);
  const text = notationFileText();
  if (createFile(file, text)) return "kept";
  const existing = isFile(file) ? readFileSync(file, "utf8") : "";
  if (!matchesChecksum(existing)) return "taken";
  if (existing !== text) replaceChosenFile(file, text);
  return "kept";
}
