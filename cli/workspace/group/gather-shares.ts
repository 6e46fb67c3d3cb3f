import { instantOf, KataError, MAX_COUNT } from "../../../graders/model/index.ts";
import {
  findMemberFiles,
  type Gathered,
  type MemberFile,
  readShare,
  type Share,
  shareOfWorkspace,
} from "../../../graders/study/index.ts";
import type { CliContext } from "../../context.ts";

/** How far in the future a share's time may be. Times in a zip have no time zone, so they can appear to be ahead. */
const MAX_CLOCK_ERROR_MS = 24 * 3_600_000;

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

/**
 * When a share was written, in milliseconds. A time in the future counts as 0, so that one share with a wrong clock
 * cannot hide the member's later shares.
 */
export function sharedAtMs({ sharedAt }: Share, now: Date): number {
  const ms = instantOf(sharedAt)?.getTime() ?? 0;
  return ms > now.getTime() + MAX_CLOCK_ERROR_MS ? 0 : ms;
}

/** Keeps only the newest share of each member, and lists the others as left out. */
export function newestShares({ shares, leftOut }: Gathered, now: Date): Gathered {
  const newest = new Map<string, Share>();
  for (const share of shares) {
    const rival = newest.get(share.as);
    if (rival === undefined || isBetter(share, rival, now)) newest.set(share.as, share);
  }
  const older = shares.filter((share) => newest.get(share.as) !== share);
  return {
    shares: [...newest.values()],
    leftOut: [
      ...leftOut,
      ...older.map((share) => ({
        file: share.file,
        why:
          sharedAtMs(share, now) === 0
            ? `there is already a member "${share.as}", and this share's date cannot be right`
            : `there is already a member "${share.as}", whose share is no older`,
      })),
    ],
  };
}

/** Whether `share` is newer than `rival`. On a tie, the copy that still has its details wins. */
function isBetter(share: Share, rival: Share, now: Date): boolean {
  const newerByMs = sharedAtMs(share, now) - sharedAtMs(rival, now);
  return newerByMs === 0 ? share.mocks !== undefined && rival.mocks === undefined : newerByMs > 0;
}

async function readMember(ctx: CliContext, { file, kind, details }: MemberFile): Promise<Gathered> {
  if (kind === "zip") return await (await import("./shares-in-zip.ts")).sharesInZip(ctx, file);
  if (kind === "workspace") return await shareOfWorkspace(ctx, file, file);
  return readShare(file, details);
}
