import { closeSync, fstatSync, fsyncSync, openSync, readSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { makeFolder } from "./make-folder.ts";
import { notAFile } from "./require-file.ts";

/** Uses a single write in append mode, so that concurrent graders cannot interleave their lines. */
export function appendLine(file: string, line: string): void {
  makeFolder(dirname(file));
  const handle = openSync(file, "a+");
  try {
    // A pipe would take the line, and lose it.
    if (fstatSync(handle).isFIFO()) throw notAFile("ENXIO");
    // A half-written line, left by a power failure for example, must not swallow this one.
    const repair = endsInNewline(handle) ? "" : "\n";
    writeFileSync(handle, `${repair}${line}\n`);
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}

function endsInNewline(handle: number): boolean {
  const { size } = fstatSync(handle);
  if (size === 0) return true;
  const last = Buffer.alloc(1);
  readSync(handle, last, 0, 1, size - 1);
  return last.toString() === "\n";
}
