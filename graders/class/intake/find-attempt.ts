import { posix } from "node:path";
import { definesAll, exportsAll } from "../../katas/catalog/exports-all.ts";
import { valueExports as stubExports } from "../../katas/catalog/stub-exports.ts";
import { tokensOf } from "../../katas/catalog/tokens.ts";
import { attemptName } from "../../model/attempt-names.ts";
import { decodeLossy } from "../../model/decode-text.ts";
import { languageOf, LANGUAGES } from "../../model/language.ts";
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
  /** Undefined if the kata is TypeScript only. */
  readonly pythonStub?: string | undefined;
}

/** Matches paths in a copy of the kata itself or in a backup made by `kata start --again`, and `.d.ts` files. */
const NOT_AN_ATTEMPT =
  /(^|\/)((katas|solutions|spec)\/[^/]+\/[^/]+\/|attempts\/([^/]+\/)?[^/]+\.\d+\/)|\.d\.ts$/;
const COMPILED = /\.[cm]?js$/;

/** Finds the attempt at a kata by its file name, or else by its exports. */
export function findAttempt(
  code: StudentFiles,
  { slug, stub, pythonStub }: Wanted,
  others: readonly Wanted[],
): Found {
  const names = [
    attemptName(slug, "typescript"),
    ...(pythonStub === undefined ? [] : [attemptName(slug, "python")]),
  ];
  const exported = stubExports(stub);
  const taken = others.flatMap((other) => LANGUAGES.map((it) => attemptName(other.slug, it)));
  const paths = [...code.keys()].filter((path) => !NOT_AN_ATTEMPT.test(path));
  const named = paths.filter((path) => names.includes(posix.basename(path)));
  const hasExports = (path: string): boolean =>
    languageOf(path) === "python"
      ? pythonStub !== undefined && definesAll(textOf(code, path), exported)
      : exportsAll(textOf(code, path), exported);
  const exporting = paths.filter(
    (path) => !taken.includes(posix.basename(path)) && hasExports(path),
  );
  const shapeOf = (path: string, text = textOf(code, path)): string =>
    tokensOf(text, languageOf(path)).join(" ");
  const isEdited = (path: string): boolean =>
    shapeOf(path) !== shapeOf(path, languageOf(path) === "python" ? pythonStub : stub);
  const choices = [
    named.filter((path) => `/${posix.dirname(path)}`.endsWith(`/${slug}`) && isEdited(path)),
    named.filter(isEdited),
    exporting.filter((path) => /\.(ts|py)$/.test(path) && isEdited(path)),
    exporting.filter(isEdited),
    named,
  ].find((found) => found.length > 0);

  const [file, ...rivals] = choices ?? [];
  if (file === undefined) {
    const refused = [...code].find(([, content]) => typeof content === "string");
    if (refused !== undefined) return { status: "refused", note: `${refused.join(" ")}.` };
    const python = paths.find((path) => posix.basename(path) === attemptName(slug, "python"));
    if (python !== undefined)
      return { status: "refused", note: `${python} is Python, but ${slug} is TypeScript only.` };
    return {
      status: "missing",
      note: `No file is named ${names.join(" or ")} or exports ${exported.join(", ")}.`,
    };
  }
  const rival = rivals.find((path) => textOf(code, path) !== textOf(code, file));
  if (rival !== undefined)
    return { status: "refused", note: `${file} and ${rival} differ, and either could be meant.` };
  const name = attemptName(slug, languageOf(file));
  const taking = takeSnapshot(code, file, name);
  if (typeof taking === "string") return { status: "refused", note: taking };
  const { snapshot, used, looseImports } = taking;
  const tokens = shapeOf(file);
  const copies = [...new Set([...named, ...exporting])]
    .filter((path) => !used.has(path) && !COMPILED.test(path) && isEdited(path))
    .filter((path) => shapeOf(path) !== tokens);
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
  return Buffer.isBuffer(content) ? decodeLossy(content) : "";
}
