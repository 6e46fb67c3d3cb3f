import { lstatSync, statSync } from "node:fs";

/**
 * Checks a path before it is read. Opening a pipe would block the process, which then even misses Ctrl-C.
 * @throws Error for `describeFileError`, with the code ENOENT only if nothing at all has that name
 */
export function requireFile(file: string): void {
  const stats = statSync(file, { throwIfNoEntry: false }) ?? lstatSync(file);
  if (stats.isFile()) return;
  if (stats.isSymbolicLink()) throw new Error("it is a link to something that does not exist");
  throw notAFile(stats.isDirectory() ? "EISDIR" : "ENXIO");
}

export function notAFile(code: "EISDIR" | "ENXIO"): Error {
  return Object.assign(new Error("it is not a file"), { code });
}
