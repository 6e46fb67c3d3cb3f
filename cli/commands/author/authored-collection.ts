import {
  requireSolutions,
  shellWord,
  type Pack,
  checkPackFiles,
  openPack,
} from "../../../graders/index.ts";
import type { CliContext } from "../../context.ts";

/** The collection that an author command writes to. */
export interface AuthoredCollection {
  readonly root: string;
  readonly pack: Pack | undefined;
  /** The prefix for suggested commands: `kata`, or `kata --pack <folder>`. */
  readonly command: string;
}

/**
 * Returns the pack given with `--pack`, or else the main collection.
 * @throws KataError if the pack is invalid, so that nothing is written through a link
 */
export function authoredCollection({
  packs,
  root,
}: Pick<CliContext, "packs" | "root">): AuthoredCollection {
  const location = packs.find(({ given }) => given);
  if (location === undefined) return { root, pack: undefined, command: "kata" };
  const pack = openPack(location);
  requireSolutions({ slug: pack.namespace, pack });
  checkPackFiles(pack);
  return { root: pack.root, pack, command: `kata --pack ${shellWord(location.source)}` };
}
