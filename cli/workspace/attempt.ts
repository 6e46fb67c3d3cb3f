import { existsSync, lstatSync, mkdirSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  exampleTestsFor,
  type KataOnDisk,
  KataError,
  isOversized,
  makeFolder,
  nameOf,
  renameWithRetry,
  replaceFile,
} from "../../graders/index.ts";
import { wholeStatement } from "../browse/statement-text.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { refreshTsconfig } from "./editor-settings.ts";
import { render } from "./render-template.ts";
import { EXAMPLE_TESTS } from "./workspace.ts";
import { cannotWrite } from "./write-problem.ts";

/** An attempt that was written, and where the one before it went. */
export interface FreshAttempt {
  readonly dir: string;
  readonly file: string;
  readonly keptIn: string | undefined;
}

export interface AttemptRequest {
  readonly kata: KataOnDisk;
  /** The folder that gets the folder of the attempt. */
  readonly parent: string;
  /** Sets an attempt that stands there aside. */
  readonly again: boolean;
  /** The folder that paths in messages start from. */
  readonly cwd: string;
  /** By name, in place of the whole stub, statement and examples. */
  readonly files?: ReadonlyMap<string, string> | undefined;
}

/**
 * Writes stub, statement and example tests, wholly or not at all, never over anything.
 * @throws KataError `attempt-exists` or `cannot-write`.
 */
export function writeAttempt(request: AttemptRequest): FreshAttempt {
  const { kata, parent, cwd } = request;
  const dir = join(parent, kata.slug);
  const file = join(dir, `${nameOf(kata.slug)}.ts`);
  const files = request.files ?? attemptFiles(request);
  const taken = isTaken(dir);
  if (taken && !request.again) {
    const untouched = isUntouched(kata, file, request.files) ? " (still the untouched stub)" : "";
    const found = pathFrom(cwd, existsSync(file) ? file : dir);
    throw new KataError("attempt-exists", { slug: kata.slug, file: `${found}${untouched}` });
  }
  try {
    makeFolder(dirname(dir));
    refreshTsconfig(parent);
    const keptIn = taken ? freePlace(dir) : undefined;
    place(files, dir, keptIn);
    return { dir, file, keptIn };
  } catch (error) {
    throw cannotWrite(pathFrom(cwd, dir), error);
  }
}

/** Whether a file is the stub as `kata start` writes it. */
export function isUntouched(
  kata: KataOnDisk,
  file: string,
  files?: AttemptRequest["files"],
): boolean {
  const stub = files?.get(basename(file)) ?? attemptText(kata);
  return existsSync(file) && !isOversized(file) && readFileSync(file, "utf8") === stub;
}

export function attemptText(
  { slug, title, paths }: KataOnDisk,
  stub: string = readFileSync(paths.stub, "utf8"),
): string {
  return render("attempt/attempt.ts.hbs", { slug, title, stub });
}

function attemptFiles({ kata }: AttemptRequest): ReadonlyMap<string, string> {
  const statement = wholeStatement(readFileSync(kata.paths.statement, "utf8"), kata.slug);
  const name = `${nameOf(kata.slug)}.ts`;
  const files = new Map([
    [name, attemptText(kata)],
    ["README.md", statement],
  ]);
  if (existsSync(kata.paths.examples))
    files.set(EXAMPLE_TESTS, exampleTestsFor(kata.paths, `./${name}`));
  return files;
}

/** Fills a folder under another name, then gives it its own: nobody ever sees half of it. */
function place(files: ReadonlyMap<string, string>, dir: string, keptIn: string | undefined): void {
  const fresh = `${dir}.new-${process.pid}`;
  mkdirSync(fresh);
  try {
    for (const [name, text] of files) replaceFile(join(fresh, name), text);
    if (keptIn !== undefined) renameWithRetry(dir, keptIn);
    try {
      renameWithRetry(fresh, dir);
    } catch (error) {
      if (keptIn !== undefined) renameWithRetry(keptIn, dir);
      throw error;
    }
  } catch (error) {
    rmSync(fresh, { recursive: true, force: true });
    throw error;
  }
}

/** The first of <slug>.1, <slug>.2, … that is free. A dot is in no slug, so none is taken for live. */
function freePlace(dir: string): string {
  let number = 1;
  while (existsSync(`${dir}.${number}`)) number += 1;
  return `${dir}.${number}`;
}

/** An empty folder is free, and so is a place that cannot be: writing there says why. */
function isTaken(dir: string): boolean {
  try {
    return !lstatSync(dir).isDirectory() || readdirSync(dir).length > 0;
  } catch {
    return false;
  }
}
