import * as fs from "node:fs";
import { join } from "node:path";
import { canonicalPath } from "../../files/canonical-path.ts";
import { describeFileError } from "../../files/describe-file-error.ts";
import { type Entry, isClutter, LINK, refusedEntry, tooLarge } from "./entry.ts";

/**
 * Lists a folder recursively, without following links.
 * @throws Error if it has too many entries.
 */
export function readFolder(folder: string, maxEntries: number): Entry[] {
  const root = canonicalPath(folder);
  const entries: Entry[] = [];
  const visit = (prefix: string, children: readonly fs.Dirent[]): void => {
    for (const child of children.filter(({ name }) => !isClutter(name))) {
      if (entries.length >= maxEntries) throw new Error(`it has more than ${maxEntries} files`);
      const path = prefix + child.name;
      const fullPath = join(root, path);
      if (child.isSymbolicLink()) entries.push(refusedEntry(path, LINK));
      else if (!child.isDirectory())
        entries.push({ path, read: (maxBytes) => Promise.resolve(readFile(fullPath, maxBytes)) });
      else {
        const inside = tryToRead(() => childrenOf(fullPath));
        if (typeof inside === "string") entries.push(refusedEntry(path, inside));
        else {
          entries.push({ path: `${path}/`, read: () => Promise.resolve("is a folder") });
          visit(`${path}/`, inside);
        }
      }
    }
  };
  visit("", childrenOf(root));
  return entries;
}

function childrenOf(folder: string): fs.Dirent[] {
  return fs.readdirSync(folder, { withFileTypes: true });
}

/** The file may have been replaced since it was listed, so it is checked again when opened. */
function readFile(file: string, maxBytes: number): Buffer | string {
  return tryToRead(() => {
    if (canonicalPath(file) !== file) return LINK;
    const { O_RDONLY, O_NOFOLLOW, O_NONBLOCK } = fs.constants;
    const descriptor = fs.openSync(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    try {
      const stats = fs.fstatSync(descriptor);
      if (!stats.isFile()) return "is not a regular file";
      return stats.size > maxBytes ? tooLarge(maxBytes) : fs.readFileSync(descriptor);
    } finally {
      fs.closeSync(descriptor);
    }
  });
}

function tryToRead<T>(read: () => T): T | string {
  try {
    return read();
  } catch (error) {
    return `cannot be read: ${describeFileError(error)}`;
  }
}
