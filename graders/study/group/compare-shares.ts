import { isGradedSource } from "../../records/history/graded-file.ts";
import { byOldestSpec, type InstalledSpecs } from "../../records/history/installed-specs.ts";
import { budgetRatio } from "../../records/history/time-ratio.ts";
import type { MemberGrade, Share } from "./read-shares.ts";
import { claimsSolved, minutesOf, possiblePoints, ROUNDING_POINTS } from "./shared-score.ts";

/** One member's grade and rank for one kata. */
export interface Standing {
  readonly member: string;
  readonly grade: MemberGrade;
  /** Starts at 1; ties share a place. Undefined for a grade from another spec, or from a browser. */
  readonly place: number | undefined;
  /** False if the numbers are in doubt. */
  readonly solved: boolean;
  /** Why the numbers cannot have come from a real grade. */
  readonly doubt: string | undefined;
}

/** The standings for one kata. Only grades from the same spec are ranked. */
export interface KataComparison {
  readonly kata: string;
  /**
   * The spec used for ranking: the installed one if a member used it, or else the most common one.
   */
  readonly specHash: string;
  /** Whether all were timed against the same reference, so that their ratios can be ranked. */
  readonly ranksRatios: boolean;
  /** Best first, followed by grades from other specs and from browsers. */
  readonly standings: readonly Standing[];
}

export interface Comparison {
  readonly members: readonly string[];
  readonly katas: readonly KataComparison[];
}

/** Compares members kata by kata. @param installed the locally installed specs */
export function compareShares(shares: readonly Share[], installed: InstalledSpecs): Comparison {
  const members = shares.map(({ as }) => as);
  const katas = [...new Set(shares.flatMap(({ grades }) => grades.map(({ kata }) => kata)))];
  return {
    members,
    katas: katas.toSorted().map((kata) => {
      const entries = shares.flatMap(({ as: member, grades }) =>
        grades
          .filter((grade) => grade.kata === kata)
          .map((grade) => ({ member, grade: byOldestSpec(grade, installed) })),
      );
      const rankable = entries.filter(({ grade }) => grade.inBrowser !== true);
      const installedHash = installed.get(kata)?.[0]?.specHash;
      const specHash = specToCompare(rankable.length > 0 ? rankable : entries, installedHash);
      const references = rankable
        .filter(({ grade }) => grade.specHash === specHash)
        .map(({ grade }) => grade.referenceHash);
      const ranksRatios = new Set(references).size < 2;
      const standings = standingsOf(members, entries, specHash, ranksRatios);
      return { kata, specHash, ranksRatios, standings };
    }),
  };
}

interface Entry {
  readonly member: string;
  readonly grade: MemberGrade;
}

function specToCompare(entries: readonly Entry[], installed: string | undefined): string {
  const counts = new Map<string, number>();
  for (const { grade } of entries) {
    counts.set(grade.specHash, (counts.get(grade.specHash) ?? 0) + 1);
  }
  if (installed !== undefined && counts.has(installed)) return installed;
  const [mostCommon] = [...counts].toSorted(([a, one], [b, two]) => two - one || (a < b ? -1 : 1));
  return mostCommon?.[0] ?? "";
}

function standingsOf(
  members: readonly string[],
  entries: readonly Entry[],
  specHash: string,
  ranksRatios: boolean,
): Standing[] {
  const compare = (a: MemberGrade, b: MemberGrade): number =>
    Number(doubtOf(a) !== undefined) - Number(doubtOf(b) !== undefined) ||
    compareGrades(a, b, ranksRatios);
  const same = entries.filter(({ grade }) => grade.specHash === specHash && !grade.inBrowser);
  const bestFirst = same.map(({ grade }) => grade).toSorted(compare);
  // Identical code differs only by noise: every copy ranks like the best of them.
  const ranked = same.map((entry) => ({
    ...entry,
    like: bestFirst.find((other) => isCopy(entry.grade, other)) ?? entry.grade,
  }));
  const standings = ranked
    .toSorted((a, b) => compare(a.like, b.like) || (a.member < b.member ? -1 : 1))
    .map(({ member, grade, like }, _, all): Standing => {
      const place = 1 + all.findIndex((other) => compare(other.like, like) === 0);
      return standingOf({ member, grade }, place);
    });
  const compared = new Set(same.map(({ member }) => member));
  for (const member of members.filter((name) => !compared.has(name))) {
    const other = entries.find((entry) => entry.member === member);
    if (other === undefined) continue;
    standings.push(standingOf(other, undefined));
  }
  return standings;
}

function standingOf({ member, grade }: Entry, place: number | undefined): Standing {
  const doubt = doubtOf(grade);
  return { member, grade, place, solved: doubt === undefined && claimsSolved(grade), doubt };
}

/**
 * Sorts the better grade first: more points, then a lower cost for a system, a lower budget ratio (rounded to one decimal, to
 * ignore noise), fewer hints, fewer minutes. Missing measurements sort last. Ratios to different
 * references cannot be ranked.
 */
export function compareGrades(a: MemberGrade, b: MemberGrade, ranksRatios = true): number {
  const ratio = ({ budgets }: MemberGrade): number => tenths(budgetRatio(budgets));
  return (
    b.points - a.points ||
    order(a.cost ?? Infinity, b.cost ?? Infinity) ||
    (ranksRatios ? order(ratio(a), ratio(b)) : 0) ||
    a.hints - b.hints ||
    order(minutesOf(a) ?? Infinity, minutesOf(b) ?? Infinity)
  );
}

function isCopy(a: MemberGrade, b: MemberGrade): boolean {
  return a.attemptHash === b.attemptHash && a.points === b.points && doubtOf(a) === doubtOf(b);
}

function order(a: number, b: number): number {
  return a === b ? 0 : a < b ? -1 : 1;
}

function tenths(ratio: number): number {
  return Math.round(ratio * 10) / 10;
}

/** A member's file cannot be trusted, so this reports numbers that contradict each other. */
function doubtOf(grade: MemberGrade): string | undefined {
  const { points, verdict, source, attemptHash } = grade;
  const expected = possiblePoints(grade);
  if (points > expected + ROUNDING_POINTS) {
    return `claims ${points} points, but its properties and budgets add up to ${expected}`;
  }
  if (source !== undefined && !isGradedSource(source, attemptHash))
    return "the source is not the one that was graded";
  // A browser leaves most budgets unmeasured.
  if (verdict === "passed" && points < 100 && !grade.inBrowser)
    return `claims a pass with ${points} points`;
  return undefined;
}
