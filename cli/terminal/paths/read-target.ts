import { existsSync } from "node:fs";
import { basename, dirname, join, parse, resolve } from "node:path";
import { canonicalPath, isFile, namesIn, statsOf } from "../../../graders/files/index.ts";
import { readIndex } from "../../../graders/katas/index.ts";
import { isSlug, KataError, withoutPack } from "../../../graders/model/index.ts";
import { type KataAtPath, kataAtPath } from "../../../graders/records/index.ts";
import type { CliContext } from "../../context.ts";
import { readWorksheetFile } from "../../../graders/worksheets/index.ts";

const LIKE_PATH = /[\\/]|\.(ts|py|md)$/;

/** The thing that a word on the command line refers to. */
export type Target =
  /** A name for the command to look up. */
  | { readonly kind: "name"; readonly name: string }
  | ({ readonly kind: "kata"; readonly path: string } & KataAtPath)
  | { readonly kind: "sheet"; readonly file: string; readonly system: string }
  /** The definition of a design problem, or its folder. */
  | { readonly kind: "task"; readonly system: string }
  | { readonly kind: "other" | "missing"; readonly path: string };

/** Reads a word as a name or else as a path. A pack's `acme/slug` is always a name. */
export async function readTarget(ctx: CliContext, word: string): Promise<Target> {
  const path = pathOf(ctx.cwd, word);
  const name = word.replace(/[\\/]$/, "");
  const isOfPack =
    isSlug(withoutPack(name)) &&
    ctx.packs.some(({ namespace }) => name.startsWith(`${namespace}/`));
  if (isOfPack && name === word) return { kind: "name", name };
  if (!existsSync(path)) {
    // This may be a kata of a pack that has not been added.
    const isLikePack = name.split("/").length === 2 && name.split("/").every(isSlug);
    const isName = isSlug(name) || isOfPack || (isLikePack && !existsSync(dirname(path)));
    return isName || !LIKE_PATH.test(word) ? { kind: "name", name } : { kind: "missing", path };
  }
  if (isSlug(word) && (await readIndex(ctx)).some(({ slug }) => slug === word))
    return { kind: "name", name };
  const target =
    (isFile(path) ? sheetAt(path) : undefined) ??
    taskAt(path) ??
    (await codeAt(ctx, path)) ??
    onlySheetIn(path);
  if (isSlug(word) && target?.kind !== "kata") return { kind: "name", name };
  return target ?? { kind: "other", path };
}

/** The path as it was typed, or else with its backslashes read as separators. */
export function pathOf(cwd: string, word: string): string {
  const typed = resolve(cwd, word);
  const path = existsSync(typed) ? typed : resolve(cwd, word.replaceAll("\\", "/"));
  if (statsOf(path)?.isDirectory() === true) return canonicalPath(path);
  // Resolves only the folder: a linked file's own name identifies its kata, and a pipe has no real path.
  return join(canonicalPath(dirname(path)), basename(path));
}

async function codeAt(ctx: CliContext, path: string): Promise<Target | undefined> {
  const found = await kataAtPath(ctx, path);
  return found && { kind: "kata", path, ...found };
}

function sheetAt(file: string): Target | undefined {
  if (/\.(ts|py|json)$/.test(file)) return undefined;
  try {
    return { kind: "sheet", file, system: readWorksheetFile(file, file).front.system };
  } catch (error) {
    if (!(error instanceof KataError)) throw error;
    // Treats a damaged worksheet as a worksheet, so that its grade can say what is wrong with it.
    const { dir, name, ext } = parse(file);
    const isSheet = ext === ".md" && basename(dir) === "worksheets";
    return isSheet ? { kind: "sheet", file, system: name } : undefined;
  }
}

function onlySheetIn(dir: string): Target | undefined {
  const files = namesIn(dir).filter((name) => name.endsWith(".md"));
  const sheets = files.flatMap((name) => sheetAt(join(dir, name)) ?? []);
  return sheets.length === 1 ? sheets[0] : undefined;
}

function taskAt(path: string): Target | undefined {
  const { dir, name } = parse(path);
  const isTask = basename(dir) === "systems" && existsSync(join(dir, `${name}.json`));
  return isTask ? { kind: "task", system: name } : undefined;
}
