import { rmSync } from "node:fs";
import { replaceFile } from "../../../files/replace-file.ts";
import { detailsFile } from "./file-names.ts";
import { SINGLE_FILE_VERSION } from "./read-member-file.ts";
import type { ShareContent } from "./share.ts";

/** A whole share as one file, to send to somebody. */
export function singleFileText({ main, details }: ShareContent): string {
  return jsonText({ ...main, schemaVersion: SINGLE_FILE_VERSION, details });
}

export function writeSingleFile(file: string, content: ShareContent): void {
  replaceFile(file, singleFileText(content));
}

/** A share as two files, so that members with earlier releases can read a group's folder too. */
export function writeFilePair(file: string, { main, details }: ShareContent): void {
  if (details === undefined) rmSync(detailsFile(file), { force: true });
  else replaceFile(detailsFile(file), jsonText(details));
  replaceFile(file, jsonText(main));
}

export function removeMemberFile(file: string): void {
  for (const path of [file, detailsFile(file)]) rmSync(path, { force: true });
}

function jsonText(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
