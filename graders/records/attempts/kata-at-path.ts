import { readFileSync } from "node:fs";
import { basename, dirname, join, parse } from "node:path";
import { isInside } from "../../files/canonical-path.ts";
import { isFile } from "../../files/look-up.ts";
import { isOversized } from "../../katas/catalog/attempt-size.ts";
import { definesAll, exportsAll } from "../../katas/catalog/exports-all.ts";
import { kataPaths } from "../../katas/catalog/paths.ts";
import { findKata, readIndex } from "../../katas/catalog/read-index.ts";
import { valueExports } from "../../katas/catalog/stub-exports.ts";
import { attemptName } from "../../model/attempt-names.ts";
import { decodeLossy } from "../../model/decode-text.ts";
import type { LibraryEntry } from "../../model/kata.ts";
import { languageOf } from "../../model/language.ts";
import type { Library } from "../../model/pack.ts";
import { withoutPack } from "../../model/slug.ts";
import { PYTHON_TEST_FILE, TEST_FILE } from "../workspace.ts";
import { findAttemptIn } from "./attempt-places.ts";
import { sourcesIn } from "./locate-attempt.ts";

const CODE_FILE = /\.([cm]?[jt]s|py)$/;
/** What kata puts beside an attempt, apart from its tests. */
const SUPPORT_FILE = /^(level[-_]\d+\.\w+|kata_(kit|fakes)\.py|hunt\.ts)$/;
const BACKUP_SUFFIX = /\.\d+$/;

export interface KataAtPath {
  readonly slug: string;
  /** The user's code. It may be missing from a folder that is named after the kata. */
  readonly file: string;
}

/**
 * The kata that an existing file or folder belongs to, by its name, its folder or what it exports.
 * A test or a statement stands for the attempt beside it.
 */
export async function kataAtPath(library: Library, path: string): Promise<KataAtPath | undefined> {
  const index = await readIndex(library);
  if (isFile(path) && isOwnCode(path)) {
    const slug = slugOfCode(library, index, path);
    return slug === undefined ? undefined : { slug, file: path };
  }
  const dir = isFile(path) ? dirname(path) : path;
  const code = sourcesIn(dir).filter(isOwnCode);
  const slug = slugOfName(index, dir, basename(dir).replace(BACKUP_SUFFIX, ""));
  if (slug === undefined) {
    if (path !== dir && !CODE_FILE.test(path) && basename(path) !== "README.md") return undefined;
    const found = code.flatMap((file) => {
      const ofFile = slugOfCode(library, index, file);
      return ofFile === undefined ? [] : [{ slug: ofFile, file }];
    });
    return found.length === 1 ? found[0] : undefined;
  }
  const kata = await findKata(library, slug);
  const complete = code.filter((file) => hasExportsOf(kata.paths.stub, file, readCode(file)));
  const renamed = complete.length === 1 ? complete[0] : undefined;
  return {
    slug,
    file: findAttemptIn([dir], kata) ?? renamed ?? join(dir, attemptName(slug, "typescript")),
  };
}

function isOwnCode(file: string): boolean {
  const isTest = TEST_FILE.test(file) || PYTHON_TEST_FILE.test(file);
  return CODE_FILE.test(file) && !isTest && !SUPPORT_FILE.test(basename(file));
}

function slugOfCode(
  { root }: Library,
  index: readonly LibraryEntry[],
  file: string,
): string | undefined {
  const { dir, name } = parse(file);
  const named =
    slugOfName(index, dir, name.replaceAll("_", "-")) ??
    slugOfName(index, dir, basename(dir).replace(BACKUP_SUFFIX, ""));
  if (named !== undefined) return named;
  const source = readCode(file);
  const fitting = index.filter(({ slug, chapter, pack }) =>
    hasExportsOf(
      kataPaths(pack?.root ?? root, chapter, withoutPack(slug), pack).stub,
      file,
      source,
    ),
  );
  return fitting.length === 1 ? fitting[0]?.slug : undefined;
}

/** A pack's kata comes first if `dir` is in that pack, or in a folder that is named after it. */
function slugOfName(index: readonly LibraryEntry[], dir: string, name: string): string | undefined {
  const namesakes = index.filter(({ slug }) => withoutPack(slug) === name);
  const ofPack = namesakes.find(
    ({ pack }) => pack && (pack.namespace === basename(dirname(dir)) || isInside(pack.root, dir)),
  );
  // The main collection comes first in the index.
  return (ofPack ?? namesakes[0])?.slug;
}

function hasExportsOf(stub: string, file: string, source: string): boolean {
  const names = valueExports(readCode(stub));
  const hasAll = languageOf(file) === "python" ? definesAll : exportsAll;
  return names.length > 0 && hasAll(source, names);
}

function readCode(file: string): string {
  try {
    return isOversized(file) ? "" : decodeLossy(readFileSync(file));
  } catch {
    return ""; // The code that needs the file reports why it cannot be read.
  }
}
