import { readFileSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { isSystemFile } from "../../files/system-files.ts";
import { isOversized } from "../../katas/catalog/attempt-size.ts";
import { exportsAll } from "../../katas/catalog/exports-all.ts";
import { findKata, readIndex, type KataOnDisk } from "../../katas/catalog/read-index.ts";
import { valueExports as stubExports } from "../../katas/catalog/stub-exports.ts";
import { isSamePath } from "../../files/canonical-path.ts";
import { pathFrom } from "../../files/path-from.ts";
import { attemptName } from "../../model/attempt-names.ts";
import type { Context, Output } from "../../model/context.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Library } from "../../model/pack.ts";
import { ATTEMPTS, findWorkspace, TEST_FILE } from "../workspace.ts";
import { attemptDirs, findAttemptIn, namedFile } from "./attempt-places.ts";
import { currentLanguage } from "./current-language.ts";
import { isFile, namesIn, statsOf } from "../../files/look-up.ts";
import { decodeLossy } from "../../model/decode-text.ts";

/** The attempt that a command operates on. */
export interface Attempt {
  readonly slug: string;
  /** Absolute path. */
  readonly file: string;
  readonly workspace: string;
}

interface LookupContext extends Library, Pick<Context, "namedAttempt"> {
  readonly cwd: string;
  /** Receives a note when the kata or file was guessed. */
  readonly stderr?: Output;
}

/** The kata that the current folder belongs to: attempts/<slug>, or a folder named like a slug. */
export async function inferSlug(ctx: LookupContext): Promise<string | undefined> {
  const workspace = findWorkspace(ctx.cwd);
  const below = relative(workspace, ctx.cwd).split(sep).reverse();
  return firstKnown(ctx, [...below, basename(workspace)]);
}

/**
 * The first name that is a slug. Pack slugs come first; their namespace is the next name, the
 * parent folder.
 */
async function firstKnown(library: Library, names: readonly string[]): Promise<string | undefined> {
  const known = new Set((await readIndex(library)).map((entry) => entry.slug));
  const packSlugs = names.map((name, index) => `${names[index + 1]}/${name}`);
  return [...packSlugs, ...names].find((slug) => known.has(slug));
}

/**
 * The kata of the current folder, or else of the most recently modified attempt.
 * @param mayGuess false for a step that cannot be undone, which takes an attempt only if there is no other
 * @throws KataError `no-slug`, `missing-argument`
 */
export async function currentSlug(
  ctx: LookupContext,
  command: string,
  { mayGuess = true } = {},
): Promise<string> {
  const inferred = await inferSlug(ctx);
  if (inferred !== undefined) return inferred;
  const workspace = findWorkspace(ctx.cwd);
  const touched = (await readIndex(ctx)).flatMap(({ slug }) =>
    [join(workspace, ATTEMPTS, slug), join(workspace, slug)]
      .flatMap(sourcesIn)
      .map((file) => ({ slug, atMs: statSync(file).mtimeMs })),
  );
  const [last] = touched.toSorted((a, b) => b.atMs - a.atMs);
  if (last === undefined) throw new KataError("no-slug", { command });
  const isOnly = touched.every(({ slug }) => slug === last.slug);
  if (!isOnly && !mayGuess)
    throw new KataError("missing-argument", {
      command,
      what: "a kata, since you have several attempts",
      example: last.slug,
    });
  ctx.stderr?.write(
    `Using ${last.slug}, ${isOnly ? "your only attempt" : "the attempt you touched last"}.\n`,
  );
  return last.slug;
}

/**
 * Finds the file to grade.
 * @throws KataError `no-slug`, `unknown-kata`, `attempt-missing` or `attempt-unreadable`.
 */
export async function locateAttempt(
  ctx: LookupContext,
  slug?: string,
  file?: string,
  command = "grade",
): Promise<Attempt> {
  const workspace = findWorkspace(ctx.cwd);
  if (file !== undefined) {
    const path = resolve(ctx.cwd, file);
    const found = slug ?? (await slugOfFile(ctx, path)) ?? (await inferSlug(ctx));
    if (found === undefined) throw new KataError("no-slug", { command });
    const known = await findKata(ctx, found);
    return requireFile({ slug: known.slug, file: path, workspace }, ctx.cwd);
  }
  const known = await findKata(ctx, slug ?? (await currentSlug(ctx, command)));
  const dirs = attemptDirs(ctx, known.slug);
  const chosen =
    namedFile(ctx, known.slug) ??
    findAttemptIn(dirs, known) ??
    renamedFile(ctx, known, dirs) ??
    join(workspace, ATTEMPTS, known.slug, attemptName(known.slug, currentLanguage(ctx, known)));
  return requireFile({ slug: known.slug, file: chosen, workspace }, ctx.cwd);
}

/** The only file in the attempt's folder that has the stub's exports. */
function renamedFile(
  ctx: LookupContext,
  { slug, paths }: KataOnDisk,
  dirs: readonly string[],
): string | undefined {
  const names = stubExports(readFileSync(paths.stub, "utf8"));
  const found = [...new Set(dirs)].flatMap(sourcesIn).filter((file) => {
    if (TEST_FILE.test(file) || isSamePath(file, paths.stub) || isOversized(file)) return false;
    return exportsAll(decodeLossy(readFileSync(file)), names);
  });
  const shown = found.map((file) => pathFrom(ctx.cwd, file));
  if (found.length > 1) {
    const why = `several files export ${names.join(", ")}; choose one with --file`;
    throw new KataError("attempt-unreadable", { slug, file: shown.join(" or "), why });
  }
  if (found.length === 1)
    ctx.stderr?.write(`Using ${shown.join()}, which exports ${names.join(", ")}.\n`);
  return found[0];
}

/** Whether any folder that may hold the attempt at a kata has code in it. */
export function hasAttemptFiles(ctx: Pick<Context, "cwd">, slug: string): boolean {
  return attemptDirs(ctx, slug).some((dir) => sourcesIn(dir).length > 0);
}

export function sourcesIn(dir: string): string[] {
  return namesIn(dir)
    .filter((name) => /\.(ts|py)$/.test(name) && !isSystemFile(name))
    .map((name) => join(dir, name))
    .filter(isFile);
}

function slugOfFile(library: Library, file: string): Promise<string | undefined> {
  const [folder, parent] = [dirname(file), dirname(dirname(file))].map((dir) => basename(dir));
  const name = basename(file)
    .replace(/\.([cm]?[jt]s|py)$/, "")
    .replaceAll("_", "-");
  return firstKnown(
    library,
    [name, folder, parent].filter((word) => word !== undefined),
  );
}

function requireFile(attempt: Attempt, cwd: string): Attempt {
  const { slug } = attempt;
  const file = pathFrom(cwd, attempt.file);
  const stats = statsOf(attempt.file);
  if (stats === undefined) throw new KataError("attempt-missing", { slug, file });
  if (!stats.isFile()) {
    const why = stats.isDirectory() ? "it is a folder" : "it is not a regular file";
    throw new KataError("attempt-unreadable", { slug, file, why });
  }
  return attempt;
}
