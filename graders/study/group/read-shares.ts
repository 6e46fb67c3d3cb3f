import { readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { MAX_COUNT } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import { memberName } from "./member-name.ts";
import { readMemberFile } from "./read-member-file.ts";
import { type ShareDetails, type SharedMock, detailsFile, readDetails } from "./share-details.ts";
import { ShareFile, type SharedGrade } from "./share-file.ts";

/** The suffix of members' files in a group folder. */
export const SHARE_SUFFIX = ".kata.json";

/** A shared grade, with its details if they are known. */
export type MemberGrade = SharedGrade & {
  /** The reference that its times were measured against. */
  readonly referenceHash?: string | undefined;
  /** From `kata start` to the first solving grade. */
  readonly minutesToSolve?: number | undefined;
  /** Of a solved system: dollars per million requests. */
  readonly cost?: number | undefined;
  /** It comes from a browser tab, so it is shown but never ranked. */
  readonly inBrowser?: true | undefined;
};

export interface Share extends Omit<ShareFile, "grades"> {
  readonly file: string;
  readonly grades: readonly MemberGrade[];
  readonly mocks?: readonly SharedMock[];
}

/** A member's file that cannot be used, and why. */
export interface UnreadableShare {
  readonly file: string;
  readonly why: string;
}

/**
 * Reads members' files, given as files or folders. A damaged file is reported, never fatal.
 * @throws KataError `no-shares` when there is nothing to read.
 */
export function readShares(
  cwd: string,
  paths: readonly string[],
): { shares: Share[]; unreadable: UnreadableShare[] } {
  const files = paths.flatMap((path) => filesOf(resolve(cwd, path)));
  if (files.length === 0) throw new KataError("no-shares", { where: paths.join(", ") });
  if (files.length > MAX_COUNT.shares)
    throw new KataError("too-many-shares", { most: `${MAX_COUNT.shares}` });
  const shares: Share[] = [];
  const unreadable: UnreadableShare[] = [];
  for (const file of files) {
    const read = readShare(file);
    if (typeof read === "string") unreadable.push({ file, why: read });
    else if (shares.some(({ as }) => as === read.as)) {
      unreadable.push({ file, why: `there is already a member "${read.as}"` });
    } else {
      const details = readDetails(file);
      if (typeof details === "string") unreadable.push({ file: detailsFile(file), why: details });
      const {
        grades = [],
        browserGrades = [],
        mocks = [],
      } = typeof details === "object" ? details : {};
      const marked = browserGrades.map((grade) => ({ ...grade, inBrowser: true as const }));
      shares.push({
        ...read,
        file,
        mocks,
        grades: withDetails([...read.grades, ...marked], grades),
      });
    }
  }
  return { shares, unreadable };
}

function withDetails(
  grades: readonly SharedGrade[],
  details: ShareDetails["grades"],
): MemberGrade[] {
  return grades.map((grade) => {
    const known = details.find(
      ({ kata, specHash }) => kata === grade.kata && specHash === grade.specHash,
    );
    const { referenceHash, minutesToSolve, cost } = known ?? {};
    return { ...grade, referenceHash, minutesToSolve, cost };
  });
}

function filesOf(path: string): string[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw new KataError("no-shares", { where: path });
  if (!stats.isDirectory()) return [path];
  return readdirSync(path)
    .filter((name) => name.endsWith(SHARE_SUFFIX))
    .toSorted()
    .map((name) => join(path, name));
}

function readShare(file: string): ShareFile | string {
  const share = readMemberFile(file, ShareFile);
  return typeof share === "string" ? share : { ...share, as: memberName(share.as) || "unnamed" };
}
