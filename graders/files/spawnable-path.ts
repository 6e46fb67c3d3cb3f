import nodePath from "node:path";

/** From this length on, Windows starts a program only if its path has the `\\?\` prefix. */
const LONG_PATH_CHARACTERS = 248;

/** A program's path as `spawn` needs it. Node adds the prefix by itself only when it opens a file. */
export function spawnablePath(file: string, path: typeof nodePath.posix = nodePath): string {
  return file.length >= LONG_PATH_CHARACTERS ? path.toNamespacedPath(file) : file;
}
