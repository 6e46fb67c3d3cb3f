import { join } from "node:path";
import { readLevels } from "../../katas/catalog/levels/read-levels.ts";
import type { KataOnDisk } from "../../katas/catalog/read-index.ts";
import type { Context } from "../../model/context.ts";
import { nameOf } from "../../model/slug.ts";
import { registerPack } from "../packs/register-pack.ts";
import { appendEvent } from "../history/history-file.ts";
import { isUntouched, writeAttempt } from "./attempt.ts";
import { ATTEMPTS, claimWorkspace, findWorkspace } from "../workspace.ts";

export interface StartOptions {
  /** Absolute; it replaces attempts/. */
  readonly dir?: string | undefined;
  /** Backs up an existing attempt instead of refusing. */
  readonly again?: boolean | undefined;
  readonly timedMinutes?: number | undefined;
  readonly allLevels?: boolean | undefined;
}

export interface StartedAttempt {
  readonly kata: KataOnDisk;
  readonly file: string;
  /** False when the file was still the untouched stub. */
  readonly wroteFiles: boolean;
  /** False when the attempt under way simply goes on, because nothing was done in it yet. */
  readonly isNewAttempt: boolean;
  /** The folder that now holds the previous attempt. */
  readonly backup: string | undefined;
  /** How many levels the attempt goes through; 0 if it covers the whole kata. */
  readonly levels: number;
}

/** Writes the files of an attempt and records its start. @throws KataError `attempt-exists`, `cannot-write` */
export async function startAttempt(
  ctx: Context,
  kata: KataOnDisk,
  { dir, again = false, timedMinutes, allLevels }: StartOptions = {},
): Promise<StartedAttempt> {
  const parent = attemptsFolder(ctx, dir);
  const file = attemptFile(parent, kata.slug);
  const levels = allLevels === true ? [] : readLevels(kata.paths);
  // Imported on demand: it needs a parser, and few katas have levels.
  const files =
    levels.length === 0
      ? undefined
      : (await import("./levels/first-level.ts")).firstLevelFiles(kata, levels);
  const started = { kata, file, levels: levels.length };
  const wroteFiles = !again || timedMinutes !== undefined || !isUntouched(kata, file, files);
  if (!wroteFiles && (await isBegun(ctx, parent, kata.slug)))
    return { ...started, wroteFiles, isNewAttempt: false, backup: undefined };
  const backup = wroteFiles
    ? writeAttempt({ kata, parent, again, cwd: ctx.cwd, files }).keptIn
    : undefined;
  if (dir !== undefined) claimWorkspace(parent);
  if (kata.pack !== undefined) registerPack(findWorkspace(parent), kata.pack);
  appendEvent(ctx, findWorkspace(parent), {
    event: "started",
    kata: kata.slug,
    at: ctx.now().toISOString(),
    ...(timedMinutes !== undefined && { timedMinutes }),
    ...(files !== undefined && { inLevels: true }),
  });
  return { ...started, wroteFiles, isNewAttempt: true, backup };
}

async function isBegun({ stderr }: Context, folder: string, slug: string): Promise<boolean> {
  // Imported on demand, so that a first start does not load the history's schema.
  const { readRecords } = await import("../history/records.ts");
  return readRecords({ cwd: folder, stderr }).of(slug).isBegun;
}

export function attemptsFolder({ cwd }: Context, dir?: string): string {
  return dir ?? join(findWorkspace(cwd), ATTEMPTS);
}

export function attemptFile(parent: string, slug: string): string {
  return join(parent, slug, `${nameOf(slug)}.ts`);
}
