import * as fs from "node:fs";
import { join } from "node:path";
import { canonicalPath } from "../../../graders/index.ts";
import { writeProblem } from "../../workspace/write-problem.ts";
import { type Entry, isClutter, LINK, refusedEntry, tooLarge } from "./entry.ts";

/** Lists everything below a folder without following a link. @throws Error when there is too much. */
export function readFolder(folder: string, mostEntries: number): Entry[] {
  const root = canonicalPath(folder);
  const entries: Entry[] = [];
  const visit = (prefix: string, children: readonly fs.Dirent[]): void => {
    for (const child of children.filter(({ name }) => !isClutter(name))) {
      if (entries.length >= mostEntries) throw new Error(`it has more than ${mostEntries} files`);
      const path = prefix + child.name;
      const place = join(root, path);
      if (child.isSymbolicLink()) entries.push(refusedEntry(path, LINK));
      else if (!child.isDirectory())
        entries.push({ path, read: (mostBytes) => Promise.resolve(readFile(place, mostBytes)) });
      else {
        const inside = tryToRead(() => childrenOf(place));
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

/** The file may have been replaced since it was listed, so what was opened is checked again. */
function readFile(file: string, mostBytes: number): Buffer | string {
  return tryToRead(() => {
    if (canonicalPath(file) !== file) return LINK;
    const { O_RDONLY, O_NOFOLLOW, O_NONBLOCK } = fs.constants;
    const descriptor = fs.openSync(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    try {
      const stats = fs.fstatSync(descriptor);
      if (!stats.isFile()) return "is not a regular file";
      return stats.size > mostBytes ? tooLarge(mostBytes) : fs.readFileSync(descriptor);
    } finally {
      fs.closeSync(descriptor);
    }
  });
}

function tryToRead<T>(read: () => T): T | string {
  try {
    return read();
  } catch (error) {
    return `cannot be read: ${writeProblem(error)}`;
  }
}
