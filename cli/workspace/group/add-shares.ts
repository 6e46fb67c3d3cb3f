import { existsSync, writeFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import {
  cannotWrite,
  makeScratchFolder,
  removeScratchFolder,
} from "../../../graders/files/index.ts";
import { findWorkspace } from "../../../graders/records/index.ts";
import {
  contentOf,
  type Gathered,
  type LeftOut,
  readShare,
  removeMemberFile,
  type Share,
  shareFilesOf,
  writeMemberFile,
} from "../../../graders/study/index.ts";
import type { CliContext } from "../../context.ts";
import { gatherShares, newestShares, sharedAtMs } from "./gather-shares.ts";
import { addedFolder, ownShareTest } from "./own-group.ts";

export interface ReceivedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

interface Added extends Gathered {
  readonly hasOwn: boolean;
  /** The shares that took the place of an earlier one. */
  readonly replacing: readonly Share[];
}

/** Stores the shares from files that the user has received. Each replaces that member's earlier share. */
export async function addShares(ctx: CliContext, files: readonly ReceivedFile[]): Promise<Added> {
  const { shares, leftOut } = newestShares(await readReceived(ctx, files), ctx.now());
  const isOwn = ownShareTest(ctx);
  const refused: LeftOut[] = [];
  const others = shares.filter((share) => !isOwn(share));
  const replacing = others.filter(({ as }) => keptFiles(ctx, as).some((it) => existsSync(it)));
  const kept = others.filter((share) => {
    const why = keep(ctx, share);
    if (why !== undefined) refused.push({ file: share.file, why });
    return why === undefined;
  });
  return {
    shares: kept,
    leftOut: [...leftOut, ...refused],
    hasOwn: others.length < shares.length,
    replacing,
  };
}

/** @throws KataError `cannot-write` */
export function removeAddedShare(ctx: CliContext, member: string): void {
  for (const file of keptFiles(ctx, member)) {
    try {
      removeMemberFile(file);
    } catch (error) {
      throw cannotWrite(file, error);
    }
  }
}

/**
 * Reads the shares in the received files, through a temporary folder. The results name each file without that
 * folder.
 */
async function readReceived(ctx: CliContext, files: readonly ReceivedFile[]): Promise<Gathered> {
  const scratch = makeScratchFolder("received");
  try {
    const paths = files.map(({ name, bytes }, at) => {
      const safe = basename(name).replace(/^\.+|[\\:*?"<>|\p{Cc}]/gu, "_") || "_";
      // Numbers duplicate names, since a chat app may give every file the same name.
      const path = join(scratch, existsSync(join(scratch, safe)) ? `(${at + 1}) ${safe}` : safe);
      writeFileSync(path, bytes);
      return path;
    });
    const { shares, leftOut } = await gatherShares(ctx, paths);
    const named = <Item extends { readonly file: string }>(item: Item): Item => ({
      ...item,
      file: relative(scratch, item.file),
    });
    return { shares: shares.map(named), leftOut: leftOut.map(named) };
  } finally {
    removeScratchFolder(scratch);
  }
}

/** @returns why the share was not kept, if it was not */
function keep(ctx: CliContext, share: Share): string | undefined {
  const [file, ...formerFiles] = keptFiles(ctx, share.as);
  const [earlier] = [file, ...formerFiles].flatMap((it) => readShare(it).shares);
  if (earlier !== undefined && earlier.as !== share.as)
    return `the name "${share.as}" is too close to "${earlier.as}", so remove that share first if both are one person`;
  if (earlier !== undefined && sharedAtMs(earlier, ctx.now()) > sharedAtMs(share, ctx.now()))
    return `you already have a newer share of ${earlier.as}`;
  try {
    writeMemberFile(file, contentOf(share));
    for (const former of formerFiles) removeMemberFile(former);
  } catch (error) {
    throw cannotWrite(file, error);
  }
  return undefined;
}

function keptFiles(ctx: CliContext, member: string): [file: string, ...former: string[]] {
  return shareFilesOf(addedFolder(findWorkspace(ctx.cwd)), member);
}
