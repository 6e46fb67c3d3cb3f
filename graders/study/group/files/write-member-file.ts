import { rmSync } from "node:fs";
import { replaceFile } from "../../../files/replace-file.ts";
import { detailsFile } from "./file-names.ts";
import { SINGLE_FILE_VERSION } from "./read-member-file.ts";
import type { ShareContent } from "./share.ts";

/** A whole share as one file, to send to somebody. */
export function singleFileText({ main, details }: ShareContent): string {
  return jsonText({ ...main, schemaVersion: SINGLE_FILE_VERSION, details });
}

/** Replaces a member's share, which may have been a pair of files. A share without details keeps the first format. */
export function writeMemberFile(file: string, content: ShareContent): void {
  const { main, details } = content;
  replaceFile(file, details === undefined ? jsonText(main) : singleFileText(content));
  rmSync(detailsFile(file), { force: true });
}

export function removeMemberFile(file: string): void {
  for (const path of [file, detailsFile(file)]) rmSync(path, { force: true });
}

function jsonText(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
