import { sum } from "../../../designs/quantity/score.ts";
import type { MockComparison } from "./compare-mocks.ts";
import type { Comparison } from "./compare-shares.ts";
import { withPlaces } from "./places.ts";
import type { DesignComparison } from "./rank-designs.ts";

/** A member's place over all of the group's tables. */
export interface OverallStanding {
  readonly member: string;
  /** Starts at 1; ties share a place. */
  readonly place: number;
  readonly katasSolved: number;
  readonly designsPassed: number;
  /** Of the solved katas and the passed designs. */
  readonly points: number;
  /** The tables in which the member came first, ahead of somebody. */
  readonly wins: number;
}

interface Tables extends Comparison {
  readonly designs: readonly DesignComparison[];
  readonly mocks: readonly MockComparison[];
}

/** Ranks the members by their solved katas and passed designs, then by the points of those, then by wins. */
export function overallStandings({ members, katas, designs, mocks }: Tables): OverallStanding[] {
  const solved = katas.flatMap(({ standings }) => standings.filter((it) => it.solved));
  const passed = designs.flatMap(({ standings }) =>
    standings.filter(({ passes, place }) => passes && place !== undefined),
  );
  const winners = [...katas, ...designs, ...mocks].flatMap(({ standings }) => winnersOf(standings));
  const totals = members.toSorted().map((member) => {
    const kataPoints = solved.flatMap((it) => (it.member === member ? it.grade.points : []));
    const designPoints = passed.flatMap((it) => (it.member === member ? it.ownPoints : []));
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

function winnersOf(
  standings: readonly { readonly member: string; readonly place: number | undefined }[],
): string[] {
  const isAnybodyBehind = standings.some(({ place = 1 }) => place > 1);
  return isAnybodyBehind ? standings.flatMap((it) => (it.place === 1 ? it.member : [])) : [];
}
