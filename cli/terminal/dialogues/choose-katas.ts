import { findKatas, readIndex, slugsChanged } from "../../../graders/katas/index.ts";
import { KataError, type Library, type Pack } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";

export interface KataChoice {
  readonly slugs: readonly string[];
  readonly all?: boolean;
  readonly changed?: boolean;
  readonly quick?: boolean;
  readonly unproven?: boolean;
  readonly base?: string;
}

/**
 * Resolves the slugs that a command line asks for. A pack's namespace expands to all its katas.
 * With `--pack`, `--all` covers only that pack. `--quick` and `--unproven` default to all katas.
 */
export async function chooseKatas(
  ctx: CliContext,
  { slugs, all, changed, quick, unproven, base }: KataChoice,
): Promise<string[]> {
  const { root } = ctx;
  const own = findKatas(root);
  const isUnnamed = slugs.length === 0 && changed !== true;
  if (all === true || (isUnnamed && (quick === true || unproven === true))) {
    const given = ctx.packs.filter((location) => location.given);
    if (given.length > 0) return slugsOfPacks({ root, packs: given });
    return [
      ...own.map(({ slug }) => slug),
      ...(await slugsOfPacks(ctx, (pack) => !pack.isForStudents)),
    ];
  }
  if (changed === true) {
    const touched = slugsChanged(root, own, base);
    if (touched === undefined) {
      const why = "there is no git repository with such a commit here";
      throw new KataError("bad-option", {
        option: "--changed",
        value: base ?? "this folder",
        why,
        command: "author verify",
      });
    }
    return touched;
  }
  if (slugs.length > 0) {
    const named = slugs.map(async (name) => {
      const packs = ctx.packs.filter(({ namespace }) => namespace === name);
      return packs.length === 0 ? [name] : slugsOfPacks({ root, packs });
    });
    return [...new Set((await Promise.all(named)).flat())];
  }
  const why = "name one or more, or use --all or --changed";
  throw new KataError("bad-option", {
    option: "author verify",
    value: "an empty list of katas",
    why,
    command: "author verify",
  });
}

/** @throws KataError if a pack is invalid */
async function slugsOfPacks(
  library: Library,
  isWanted: (pack: Pack) => boolean = () => true,
): Promise<string[]> {
  const entries = await readIndex(library, (_, error) => {
    throw error;
  });
  return entries.filter(({ pack }) => pack !== undefined && isWanted(pack)).map(({ slug }) => slug);
}
