import type { LeftOut } from "../files/read-member-file.ts";
import type { Regrade } from "./claims.ts";
import type { MockComparison } from "./compare-mocks.ts";
import type { Comparison } from "./compare-shares.ts";
import type { MemberWeek } from "./compare-week.ts";
import type { DesignComparison } from "./rank-designs.ts";

/** Everything that the terminal and the app show of a group. */
export interface GroupComparison extends Comparison {
  readonly designs: readonly DesignComparison[];
  readonly mocks: readonly MockComparison[];
  readonly week: readonly MemberWeek[];
  /** By slug, for the systems that `mocks` and `week` name. */
  readonly systemTitles: Readonly<Record<string, string>>;
  /** Now or earlier. */
  readonly regraded: readonly Regrade[];
  /** How many grades come with code that has not been graded here. */
  readonly uncheckedSources: number;
  /** Pairs of names that seem to belong to one person. */
  readonly sameMembers: readonly (readonly [string, string])[];
  readonly leftOut: readonly LeftOut[];
}

/** Without the members' code and sheets, which are large, and which give the answers away. */
export function withoutAnswers(group: GroupComparison): GroupComparison {
  return {
    ...group,
    katas: group.katas.map((kata) => ({
      ...kata,
      standings: kata.standings.map((it) => ({ ...it, grade: { ...it.grade, source: undefined } })),
    })),
    designs: group.designs.map((design) => ({
      ...design,
      standings: design.standings.map((it) => ({ ...it, sheet: "" })),
    })),
  };
}
