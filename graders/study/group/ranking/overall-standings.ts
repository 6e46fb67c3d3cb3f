import { sum } from "../../../designs/quantity/score.ts";
import type { Share } from "../files/share.ts";
import type { MockComparison } from "./compare-mocks.ts";
import { type Comparison, isSolved } from "./compare-shares.ts";
import { withPlaces } from "./places.ts";
import type { DesignComparison } from "./rank-designs.ts";

/** A member's place over all of the group's tables. */
export interface OverallStanding {
  readonly member: string;
  /** Starts at 1; ties share a place. */
  readonly place: number;
  readonly katasSolved: number;
  readonly designsPassed: number;
  /** The total points of the solved katas and the passed designs. */
  readonly points: number;
  /** The tables in which the member came first, ahead of somebody. */
  readonly wins: number;
}

interface Tables extends Comparison {
  readonly designs: readonly DesignComparison[];
  readonly mocks: readonly MockComparison[];
}

/** Ranks the members by their solved katas and passed designs, then by the points of those, then by wins. A copy of our answer counts for nothing. */
export function overallStandings(
  shares: readonly Share[],
  { katas, designs, mocks }: Tables,
): OverallStanding[] {
  const ownDesigns = designs.map(({ standings }) =>
    standings.filter(({ place, isOurAnswer }) => place !== undefined && !isOurAnswer),
  );
  const passed = ownDesigns.flat().filter(({ passes }) => passes);
  const tables = [...ownDesigns, ...[...katas, ...mocks].map(({ standings }) => standings)];
  const winners = tables.flatMap(winnersOf);
  const byName = shares.toSorted((a, b) => (a.as < b.as ? -1 : 1));
  const totals = byName.map(({ as: member, grades }) => {
    const kataPoints = pointsOfSolvedKatas(grades);
    const designPoints = passed.flatMap((it) => (it.member === member ? it.points : []));
    return {
      member,
      katasSolved: kataPoints.length,
      designsPassed: designPoints.length,
      points: Math.round(10 * sum([...kataPoints, ...designPoints])) / 10,
      wins: winners.filter((it) => it === member).length,
    };
  });
  return withPlaces(totals, (it) => [-it.katasSolved - it.designsPassed, -it.points, -it.wins]);
}

/** The best points for each solved kata, by any version of its spec. A kata's table ranks only one version. */
function pointsOfSolvedKatas(grades: Share["grades"]): number[] {
  const best = new Map<string, number>();
  for (const { kata, points } of grades.filter(isSolved))
    best.set(kata, Math.max(points, best.get(kata) ?? 0));
  return [...best.values()];
}

function winnersOf(
  standings: readonly { readonly member: string; readonly place: number | undefined }[],
): string[] {
  const places = standings.flatMap(({ place }) => place ?? []);
  const best = Math.min(...places);
  if (places.every((it) => it === best)) return [];
  return standings.flatMap((it) => (it.place === best ? it.member : []));
}
