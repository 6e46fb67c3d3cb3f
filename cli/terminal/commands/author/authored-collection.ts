import { resolve } from "node:path";
import { shellWord } from "../../../../graders/files/index.ts";
import { checkPackFiles, readPack, requireSolutions } from "../../../../graders/katas/index.ts";
import type { Pack } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { packAround } from "../../dialogues/packs/pack-around.ts";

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
