import { accessSync, closeSync, openSync, readSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { replaceChosenFile } from "../../graders/index.ts";
import { cannotWrite, wouldOverwrite } from "../workspace/write-problem.ts";

/** By this a page of ours is known, and may be written again. */
export const PAGE_MARK = '<meta name="generator" content="kata">';
const BEGINNING_BYTES = 500;

/**
 * Writes a page where the user asked for it. A page of ours or an empty file is replaced; any other
 * file stays.
 * @param mark what a file of ours begins with
 * @throws KataError `cannot-write`
 */
export function writePage(
  cwd: string,
  path: string,
  html: string,
  mark: string = PAGE_MARK,
): string {
  const file = resolve(cwd, path);
  try {
    // A missing folder is more likely a typo than a wish.
    accessSync(dirname(file));
    const beginning = beginningOf(file);
    if (beginning !== "" && !beginning.includes(mark)) throw wouldOverwrite(file);
    replaceChosenFile(file, html);
    return file;
  } catch (error) {
    throw cannotWrite(file, error);
  }
}

/** Empty for anything but a plain file: reading a pipe or a terminal would wait forever. */
function beginningOf(file: string): string {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return "";
  const handle = openSync(file, "r");
  try {
    const bytes = Buffer.alloc(BEGINNING_BYTES);
    return bytes.toString("utf8", 0, readSync(handle, bytes));
  } finally {
    closeSync(handle);
  }
}
