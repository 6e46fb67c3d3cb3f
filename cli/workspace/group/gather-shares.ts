import { KataError, MAX_COUNT } from "../../../graders/model/index.ts";
import {
  findMemberFiles,
  type Gathered,
  type MemberFile,
  readShare,
  type Share,
  shareOfWorkspace,
} from "../../../graders/study/index.ts";
import type { CliContext } from "../../context.ts";

/**
 * Reads the shares in these files and folders, given as absolute paths. A file that cannot be used is
 * returned as left out, and never stops the others.
 * @throws KataError `too-many-shares`
 */
export async function gatherShares(ctx: CliContext, paths: readonly string[]): Promise<Gathered> {
  const { found, leftOut } = findMemberFiles(paths);
  const tooMany = new KataError("too-many-shares", { most: `${MAX_COUNT.shares}` });
  if (found.length > MAX_COUNT.shares) throw tooMany;
  const shares: Share[] = [];
  for (const member of found) {
    const read = await readMember(ctx, member);
    shares.push(...read.shares);
    leftOut.push(...read.leftOut);
    if (shares.length > MAX_COUNT.shares) throw tooMany;
  }
  return { shares, leftOut };
}

/** Of several shares under one name, only the newest. */
export function newestShares({ shares, leftOut }: Gathered): Gathered {
  const newest = new Map<string, Share>();
  for (const share of shares)
    if (share.sharedAt > (newest.get(share.as)?.sharedAt ?? "") || !newest.has(share.as))
      newest.set(share.as, share);
  const older = shares.filter((share) => newest.get(share.as) !== share);
  return {
    shares: [...newest.values()],
    leftOut: [
      ...leftOut,
      ...older.map(({ file, as }) => ({
        file,
        why: `there is already a member "${as}", whose share is no older`,
      })),
    ],
  };
}

async function readMember(ctx: CliContext, { file, kind }: MemberFile): Promise<Gathered> {
  if (kind === "zip") return await (await import("./shares-in-zip.ts")).sharesInZip(ctx, file);
  if (kind === "workspace") return await shareOfWorkspace(ctx, file, file);
  return readShare(file);
}
