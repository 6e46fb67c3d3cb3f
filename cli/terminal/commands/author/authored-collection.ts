import { readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { canonicalPath, shellWord } from "../../../../graders/files/index.ts";
import { checkPackFiles, readPack, requireSolutions } from "../../../../graders/katas/index.ts";
import type { Pack } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";

/** The collection that an author command writes to. */
export interface AuthoredCollection {
  readonly root: string;
  readonly pack: Pack | undefined;
  /** The prefix for suggested commands: `kata`, or `kata --pack <folder>`. */
  readonly command: string;
}

/**
 * Returns the pack given with `--pack`, or the one around the current folder, or else the main collection.
 * @throws KataError if the pack is invalid, so that nothing is written through a link
 */
export function authoredCollection({
  packs,
  root,
  cwd,
}: Pick<CliContext, "packs" | "root" | "cwd">): AuthoredCollection {
  const source = packs.find(({ given }) => given)?.source ?? packAround(cwd, root);
  if (source === undefined) return { root, pack: undefined, command: "kata" };
  const pack = readPack(resolve(cwd, source), source);
  requireSolutions({ slug: pack.namespace, pack });
  checkPackFiles(pack);
  return { root: pack.root, pack, command: `kata --pack ${shellWord(source)}` };
}

/** The path from `cwd` to the pack that holds it, unless that is the main collection itself. */
function packAround(cwd: string, root: string): string | undefined {
  for (let dir = cwd; dir !== dirname(dir); dir = dirname(dir)) {
    if (canonicalPath(dir) === canonicalPath(root)) return undefined;
    if (looksLikePack(dir)) return relative(cwd, dir) || ".";
  }
  return undefined;
}

/** The manifest is not parsed here, so that a damaged one is reported instead of passed over. */
function looksLikePack(dir: string): boolean {
  try {
    return /"kata"\s*:\s*\{/.test(readFileSync(join(dir, "package.json"), "utf8"));
  } catch {
    return false; // It has no manifest.
  }
}
