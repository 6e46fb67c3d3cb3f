import { join } from "node:path";
import { inLanguage } from "../../katas/catalog/in-language.ts";
import { readLevels } from "../../katas/catalog/levels/read-levels.ts";
import { offersPython } from "../../katas/catalog/python-paths.ts";
import type { KataOnDisk } from "../../katas/catalog/read-index.ts";
import { attemptName } from "../../model/attempt-names.ts";
import type { Context } from "../../model/context.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Language } from "../../model/language.ts";
import { registerPack } from "../packs/register-pack.ts";
import { appendEvent } from "../history/history-file.ts";
import { preferLanguage, preferredLanguage } from "../preferred-language.ts";
import { findAttemptIn } from "./attempt-places.ts";
import { isUntouched, writeAttempt } from "./attempt.ts";
import { ATTEMPTS, claimWorkspace, findWorkspace } from "../workspace.ts";
import { currentLanguage } from "./current-language.ts";

export interface StartOptions {
  /** Absolute; it replaces attempts/. */
  readonly dir?: string | undefined;
  /** Backs up an existing attempt instead of refusing. */
  readonly again?: boolean | undefined;
  readonly timedMinutes?: number | undefined;
  readonly allLevels?: boolean | undefined;
  /** The user's choice, which is remembered. An attempt in another language is backed up. */
  readonly language?: Language | undefined;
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
  /** The user prefers Python, which this kata does not offer. */
  readonly lacksPython: boolean;
}

/** Writes the files of an attempt and records its start. @throws KataError `attempt-exists`, `cannot-write`, `typescript-only` */
export async function startAttempt(
  ctx: Context,
  original: KataOnDisk,
  { dir, timedMinutes, allLevels, language: chosen, ...options }: StartOptions = {},
): Promise<StartedAttempt> {
  const parent = attemptsFolder(ctx, dir);
  const { slug, paths } = original;
  if (chosen === "python" && !offersPython(paths)) throw new KataError("typescript-only", { slug });
  const dirs = [join(parent, slug)];
  const language = chosen ?? currentLanguage(ctx, original, dirs);
  const kata = inLanguage(original, language);
  const file = join(parent, slug, attemptName(slug, language));
  const isSwitch = chosen !== undefined && (findAttemptIn(dirs, kata) ?? file) !== file;
  const again = options.again === true || isSwitch;
  if (chosen !== undefined) preferLanguage(findWorkspace(dir ?? ctx.cwd), chosen);
  const lacksPython =
    !offersPython(paths) && preferredLanguage(findWorkspace(ctx.cwd)) === "python";
  const levels = allLevels === true ? [] : readLevels(kata.paths);
  // Imported on demand: it needs a parser, and few katas have levels.
  const files =
    levels.length === 0
      ? undefined
      : (await import("./levels/first-level.ts")).firstLevelFiles(kata, levels);
  const started = { kata, file, levels: levels.length, lacksPython };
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
    ...(language === "python" && { language }),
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
