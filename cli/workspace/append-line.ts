import { closeSync, fstatSync, fsyncSync, openSync, readSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { makeFolder } from "../../graders/index.ts";

/** One write in append mode, so that two graders at once cannot mix their lines. */
export function appendLine(file: string, line: string): void {
  makeFolder(dirname(file));
  const handle = openSync(file, "a+");
  try {
    // A half-written line (the power went) must not swallow this one.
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
