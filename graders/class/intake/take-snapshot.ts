import { createHash } from "node:crypto";
import { posix } from "node:path";
import { decodeLossy, encodingErrorOf } from "../../model/decode-text.ts";
import type { StudentFiles } from "./read-student-files.ts";

/** A student's code for one kata, held in memory so that later changes cannot affect it. */
export interface Snapshot {
  /** The entry file first, then the files that it imports. */
  readonly files: readonly (readonly [path: string, content: Buffer])[];
  readonly hash: string;
}

interface Taken {
  readonly snapshot: Snapshot;
  /** The original paths of the student's files that are in the snapshot. */
  readonly used: ReadonlySet<string>;
  /** A sentence for each import that found its file under another spelling. */
  readonly looseImports: readonly string[];
}

const IMPORT = /(\b(?:from|import)[\s(]{0,20}["'])(\.\.?\/[^"'\n]{1,200})(?=["'])/g;
/** What Canvas or a browser adds to the name of a file that it has seen before. */
const COPY_NUMBER = /(?:-\d{1,3}| ?\(\d{1,3}\)){1,3}(?=\.ts$)/;

/** The entry file and the student's files that it imports, or why one of them cannot be read. */
export function takeSnapshot(code: StudentFiles, entry: string, name: string): Taken | string {
  const found = new Map<string, Buffer>();
  const used = new Set([entry]);
  const looseImports = new Set<string>();
  const lookAlike = lookAlikesIn(code);
  for (const path of used) {
    const content = code.get(path) ?? "is missing";
    if (typeof content === "string") return `${path} ${content}.`;
    const written = decodeLossy(content);
    const text = written.replace(IMPORT, (all, start: string, source: string) => {
      const stem = posix.join(path, "..", source).replace(/\.[jt]s$/, "");
      const wanted = [`${stem}.ts`, `${stem}.d.ts`, `${stem}/index.ts`];
      const exact = wanted.find((it) => code.has(it));
      const imported = exact ?? wanted.map(lookAlike).find(Boolean);
      if (imported !== undefined) used.add(imported);
      if (imported === undefined || exact !== undefined) return all;
      looseImports.add(`Took ${imported} for the import of ${source}.`);
      return start + respell(source, path, imported);
    });
    // Invalid bytes are kept, so that the grade reports them.
    const isKept = text === written || encodingErrorOf(content) !== undefined;
    found.set(path, isKept ? content : Buffer.from(text));
  }
  const root = commonFolder([...used]);
  // Rename the entry file so that identical attempts are graded once, unless another file may
  // import it by name.
  const keepsName = used.size > 1 && entry.endsWith(".ts");
  const files = [...found].map(([path, content]) => {
    const relativePath = path.slice(root.length);
    return [
      path === entry && !keepsName ? posix.join(relativePath, "..", name) : relativePath,
      content,
    ] as const;
  });
  const hash = createHash("sha256");
  for (const [path, content] of files) hash.update(`${path}\0${content.length}\0`).update(content);
  return { snapshot: { files, hash: hash.digest("hex") }, used, looseImports: [...looseImports] };
}

/** Finds the only file that has a path, apart from letter case, Unicode form and a copy's number. */
function lookAlikesIn(code: StudentFiles): (path: string) => string | undefined {
  const fold = (path: string): string => path.normalize().toLowerCase();
  const paths = new Map<string, string | undefined>();
  for (const path of [...code.keys()].filter((it) => it.endsWith(".ts"))) {
    const spellings = [path, path.replace(COPY_NUMBER, ""), path.replace(/-\d+(?=\.ts$)/, "")];
    for (const key of new Set(spellings.map(fold)))
      paths.set(key, paths.has(key) ? undefined : path);
  }
  return (path) => paths.get(fold(path));
}

/** The import that finds a file on any system, with the extension that the student wrote. */
function respell(source: string, importer: string, file: string): string {
  const path = posix.relative(posix.dirname(`/${importer}`), `/${file}`);
  const extension = /\.[jt]s$/.exec(source)?.[0] ?? "";
  return `${path.startsWith("../") ? "" : "./"}${path.replace(/(\.d)?\.ts$/, "")}${extension}`;
}

function commonFolder(paths: readonly string[]): string {
  let folder = paths[0]?.replace(/[^/]*$/, "") ?? "";
  while (paths.some((path) => !path.startsWith(folder))) folder = folder.replace(/[^/]*\/$/, "");
  return folder;
}
