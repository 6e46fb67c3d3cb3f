import { posix } from "node:path";
import { exportsAll } from "../../katas/catalog/exports-all.ts";
import { valueExports as stubExports } from "../../katas/catalog/stub-exports.ts";
import { tokensOf } from "../../katas/catalog/tokens.ts";
import { nameOf } from "../../model/slug.ts";
import { abbreviateList } from "../abbreviate-list.ts";
import type { Remark } from "../class-state.ts";
import type { StudentFiles } from "./read-student-files.ts";
import { type Snapshot, takeSnapshot } from "./take-snapshot.ts";

export type Found =
  | {
      readonly file: string;
      readonly snapshot: Snapshot;
      readonly note: string | undefined;
      readonly remarks: readonly Remark[];
    }
  | { readonly status: "missing" | "refused"; readonly note: string };

export interface Wanted {
  readonly slug: string;
  readonly stub: string;
}

/** A copy of the kata itself, or a backup made by `kata start --again`. */
const NOT_AN_ATTEMPT =
  /(^|\/)((katas|solutions|spec)\/[^/]+\/[^/]+\/|attempts\/([^/]+\/)?[^/]+\.\d+\/)|\.d\.ts$/;
const COMPILED = /\.[cm]?js$/;

/** Finds the attempt at a kata by its file name, or else by its exports. */
export function findAttempt(
  code: StudentFiles,
  { slug, stub }: Wanted,
  others: readonly Wanted[],
): Found {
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
  const taking = takeSnapshot(code, file, name);
  if (typeof taking === "string") return { status: "refused", note: taking };
  const { snapshot, used, looseImports } = taking;
  const tokens = tokensOf(textOf(code, file)).join(" ");
  const copies = [...new Set([...named, ...exporting])]
    .filter((path) => !used.has(path) && !COMPILED.test(path) && isEdited(path))
    .filter((path) => tokensOf(textOf(code, path)).join(" ") !== tokens);
  const notes = new Map<Remark, string>();
  if (!named.includes(file))
    notes.set(
      "found-by-exports",
      `Graded ${file} as ${name}, because it exports ${exported.join(", ")}.`,
    );
  if (looseImports.length > 0) notes.set("loose-import", looseImports.join(" "));
  if (copies.length > 0)
    notes.set(
      "second-copy",
      `Graded ${file}, and not the other attempt in ${abbreviateList(copies)}.`,
    );
  const note = [...notes.values()].join(" ") || undefined;
  return { file, snapshot, note, remarks: [...notes.keys()] };
}

function textOf(code: StudentFiles, path: string): string {
  const content = code.get(path);
  return Buffer.isBuffer(content) ? content.toString().replace(/^\uFEFF/, "") : "";
}
