import { createHash } from "node:crypto";
import { posix } from "node:path";
import { exportsAll } from "../../content/catalog/exports-all.ts";
import { valueExports as stubExports } from "../../content/catalog/stub-exports.ts";
import { tokensOf } from "../../content/catalog/tokens.ts";
import { nameOf } from "../../content/model/slug.ts";
import type { Code } from "./read-code.ts";

/** A student's code for one kata, held in memory so that later changes cannot affect it. */
export interface Snapshot {
  /** The entry file first, then the files that it imports. */
  readonly files: readonly (readonly [path: string, content: Buffer])[];
  readonly hash: string;
}

export type Found =
  | { readonly file: string; readonly snapshot: Snapshot; readonly note: string | undefined }
  | { readonly status: "missing" | "refused"; readonly note: string };

export interface Wanted {
  readonly slug: string;
  readonly stub: string;
}

/** A copy of the kata itself, or a backup made by `kata start --again`. */
const NOT_AN_ATTEMPT =
  /(^|\/)((katas|solutions|spec)\/[^/]+\/[^/]+\/|attempts\/([^/]+\/)?[^/]+\.\d+\/)|\.d\.ts$/;
const IMPORT = /\b(?:from|import)[\s(]{0,20}["'](\.\.?\/[^"'\n]{1,200})["']/g;

/** Finds the attempt at a kata by its file name, or else by its exports. */
export function findAttempt(code: Code, { slug, stub }: Wanted, others: readonly Wanted[]): Found {
  const name = `${nameOf(slug)}.ts`;
  const exported = stubExports(stub);
  const taken = others.map((other) => `${nameOf(other.slug)}.ts`);
  const paths = [...code.keys()].filter((path) => !NOT_AN_ATTEMPT.test(path));
  const named = paths.filter((path) => posix.basename(path) === name);
  const exporting = paths.filter(
    (path) => !taken.includes(posix.basename(path)) && exportsAll(textOf(code, path), exported),
  );
  const stubTokens = tokensOf(stub).join(" ");
  const isEdited = (path: string): boolean => tokensOf(textOf(code, path)).join(" ") !== stubTokens;
  const choices = [
    named.filter((path) => `/${path}`.endsWith(`/${slug}/${name}`) && isEdited(path)),
    named.filter(isEdited),
    exporting.filter((path) => path.endsWith(".ts") && isEdited(path)),
    exporting.filter(isEdited),
    named,
  ].find((found) => found.length > 0);

  const [file, ...rivals] = choices ?? [];
  if (file === undefined) {
    const refused = [...code].find(([, content]) => typeof content === "string");
    if (refused !== undefined) return { status: "refused", note: `${refused.join(" ")}.` };
    return {
      status: "missing",
      note: `No file is named ${name} or exports ${exported.join(", ")}.`,
    };
  }
  const rival = rivals.find((path) => textOf(code, path) !== textOf(code, file));
  if (rival !== undefined)
    return { status: "refused", note: `${file} and ${rival} differ, and either could be meant.` };
  const snapshot = takeSnapshot(code, file, name);
  if (typeof snapshot === "string") return { status: "refused", note: snapshot };
  const note = named.includes(file)
    ? undefined
    : `Graded ${file} as ${name}, because it exports ${exported.join(", ")}.`;
  return { file, snapshot, note };
}

/** The entry file and the student's files that it imports, or why one of them cannot be read. */
function takeSnapshot(code: Code, entry: string, name: string): Snapshot | string {
  const found = new Map<string, Buffer>();
  const paths = new Set([entry]);
  for (const path of paths) {
    const content = code.get(path) ?? "is missing";
    if (typeof content === "string") return `${path} ${content}.`;
    found.set(path, content);
    for (const [, source = ""] of content.toString().matchAll(IMPORT)) {
      const stem = posix.join(path, "..", source).replace(/\.[jt]s$/, "");
      const imported = [`${stem}.ts`, `${stem}.d.ts`, `${stem}/index.ts`].find((it) =>
        code.has(it),
      );
      if (imported !== undefined) paths.add(imported);
    }
  }
  const root = commonFolder([...paths]);
  // Rename the entry file so that identical attempts are graded once, unless another file may
  // import it by name.
  const keepsName = paths.size > 1 && entry.endsWith(".ts");
  const files = [...found].map(([path, content]) => {
    const relativePath = path.slice(root.length);
    return [
      path === entry && !keepsName ? posix.join(relativePath, "..", name) : relativePath,
      content,
    ] as const;
  });
  const hash = createHash("sha256");
  for (const [path, content] of files) hash.update(`${path}\0${content.length}\0`).update(content);
  return { files, hash: hash.digest("hex") };
}

function commonFolder(paths: readonly string[]): string {
  let folder = paths[0]?.replace(/[^/]*$/, "") ?? "";
  while (paths.some((path) => !path.startsWith(folder))) folder = folder.replace(/[^/]*\/$/, "");
  return folder;
}

function textOf(code: Code, path: string): string {
  const content = code.get(path);
  return Buffer.isBuffer(content) ? content.toString().replace(/^\uFEFF/, "") : "";
}
