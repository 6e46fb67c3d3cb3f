import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import {
  findKata,
  isOversized,
  isSamePath,
  KataError,
  modulesIn,
  nameOf,
  readIndex,
  stubExports,
  type KataOnDisk,
  type Library,
} from "../../graders/index.ts";
import type { Output } from "../context.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { exportsAll } from "./exports-all.ts";
import { ATTEMPTS, findWorkspace, TEST_FILE } from "./workspace.ts";

/** An attempt that a command is about. */
export interface Attempt {
  readonly slug: string;
  /** Absolute path. */
  readonly file: string;
  readonly workspace: string;
}

interface Here extends Library {
  readonly cwd: string;
  /** Is told what was guessed. */
  readonly stderr?: Output;
}

/** The kata that the current folder belongs to: attempts/<slug>, or a folder named like a slug. */
export async function inferSlug(here: Here): Promise<string | undefined> {
  const workspace = findWorkspace(here.cwd);
  const below = relative(workspace, here.cwd).split(sep).reverse();
  return firstKnown(here, [...below, basename(workspace)]);
}

/** The first name that is a slug of a pack, with the name of the folder around it, or one of ours. */
async function firstKnown(library: Library, names: readonly string[]): Promise<string | undefined> {
  const known = new Set((await readIndex(library)).map((entry) => entry.slug));
  const ofPacks = names.map((name, index) => `${names[index + 1]}/${name}`);
  return [...ofPacks, ...names].find((slug) => known.has(slug));
}

/** The slug that was given, or the one of the current folder. @throws KataError `no-slug`. */
export async function requireSlug(
  here: Here,
  slug: string | undefined,
  command: string,
): Promise<string> {
  const found = slug ?? (await inferSlug(here));
  if (found === undefined) throw new KataError("no-slug", { command });
  return found;
}

/** The kata of the current folder, or else of the attempt that was touched last. @throws KataError `no-slug`. */
export async function currentSlug(here: Here, command: string): Promise<string> {
  const inferred = await inferSlug(here);
  if (inferred !== undefined) return inferred;
  const workspace = findWorkspace(here.cwd);
  const touched = (await readIndex(here)).flatMap(({ slug }) =>
    [join(workspace, ATTEMPTS, slug), join(workspace, slug)]
      .flatMap(sourcesIn)
      .map((file) => ({ slug, atMs: statSync(file).mtimeMs })),
  );
  const [last] = touched.toSorted((a, b) => b.atMs - a.atMs);
  if (last === undefined) throw new KataError("no-slug", { command });
  const isOnly = touched.every(({ slug }) => slug === last.slug);
  here.stderr?.write(
    `Using ${last.slug}, ${isOnly ? "your only attempt" : "the attempt you touched last"}.\n`,
  );
  return last.slug;
}

/**
 * Finds the file to grade.
 * @throws KataError `no-slug`, `unknown-kata`, `attempt-missing` or `attempt-unreadable`.
 */
export async function locateAttempt(
  here: Here,
  slug?: string,
  file?: string,
  command = "grade",
): Promise<Attempt> {
  const workspace = findWorkspace(here.cwd);
  if (file !== undefined) {
    const path = resolve(here.cwd, file);
    const found = slug ?? (await slugOfFile(here, path)) ?? (await inferSlug(here));
    const known = await findKata(here, await requireSlug(here, found, command));
    return requireFile({ slug: known.slug, file: path, workspace }, here.cwd);
  }
  const known = await findKata(here, slug ?? (await currentSlug(here, command)));
  const name = `${nameOf(known.slug)}.ts`;
  const inAttempts = join(workspace, ATTEMPTS, known.slug, name);
  const places = [
    ...(basename(here.cwd) === nameOf(known.slug) ? [join(here.cwd, name)] : []),
    inAttempts,
    // Where `kata start --dir` put it, seen from that folder or from one inside it.
    join(here.cwd, known.slug, name),
    join(workspace, known.slug, name),
  ];
  const place =
    places.find((candidate) => existsSync(candidate)) ??
    renamedFile(here, known, places.map(dirname)) ??
    inAttempts;
  return requireFile({ slug: known.slug, file: place, workspace }, here.cwd);
}

/** The one file in the attempt's folder that exports what the stub does. */
function renamedFile(
  here: Here,
  { slug, paths }: KataOnDisk,
  dirs: readonly string[],
): string | undefined {
  const names = stubExports(readFileSync(paths.stub, "utf8"));
  const found = [...new Set(dirs)].flatMap(sourcesIn).filter((file) => {
    if (TEST_FILE.test(file) || isSamePath(file, paths.stub) || isOversized(file)) return false;
    return exportsAll(readFileSync(file, "utf8"), names);
  });
  const shown = found.map((file) => pathFrom(here.cwd, file));
  if (found.length > 1) {
    const why = `several files export ${names.join(", ")}; choose one with --file`;
    throw new KataError("attempt-unreadable", { slug, file: shown.join(" or "), why });
  }
  if (found.length === 1)
    here.stderr?.write(`Using ${shown.join()}, which exports ${names.join(", ")}.\n`);
  return found[0];
}

function sourcesIn(dir: string): string[] {
  try {
    return modulesIn(dir).filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile());
  } catch {
    return []; // Not a folder, or not ours to read.
  }
}

function slugOfFile(library: Library, file: string): Promise<string | undefined> {
  const [folder, around] = [dirname(file), dirname(dirname(file))].map((dir) => basename(dir));
  const name = basename(file).replace(/\.[cm]?[jt]s$/, "");
  return firstKnown(
    library,
    [name, folder, around].filter((word) => word !== undefined),
  );
}

function requireFile(attempt: Attempt, cwd: string): Attempt {
  const { slug } = attempt;
  const file = pathFrom(cwd, attempt.file);
  const stats = statSync(attempt.file, { throwIfNoEntry: false });
  if (stats === undefined) throw new KataError("attempt-missing", { slug, file });
  if (!stats.isFile()) {
    const why = stats.isDirectory() ? "it is a folder" : "it is not a regular file";
    throw new KataError("attempt-unreadable", { slug, file, why });
  }
  return attempt;
}
