import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { isSystemFile } from "./system-files.ts";

/** Every file under a folder, sorted, except those that an operating system left there. */
export function filesUnder(dir: string): string[] {
  return allFilesUnder(dir).filter((file) => !isSystemFile(basename(file)));
}

export function allFilesUnder(dir: string): string[] {
  if (!existsSync(dir)) return [];
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .toSorted();
}
