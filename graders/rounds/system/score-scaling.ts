import type { GradeReport } from "../../model/grade-report.ts";
import type { KataRound } from "../../model/kata-manifest.ts";

export interface ScalingScore {
  readonly points: number;
  /** The round's acts that hold now. */
  readonly fixed: readonly string[];
  /** The properties that had to keep holding, and do not. */
  readonly broken: readonly string[];
}

/** Each act earns an equal share. A service that gives wrong answers earns nothing, however fast it is. */
export function scoreScaling({ acts, keeps }: KataRound, report: GradeReport): ScalingScore {
  if (report.verdict === "ungradable" || report.reason === "tampered")
    return { points: 0, fixed: [], broken: [] };
  const { properties } = report;
  const fixed = acts.filter((act) =>
    properties.some(({ id, outcome }) => id === act && outcome === "held"),
  );
  const broken = properties
    .filter(({ id, outcome, polish }) => keeps.includes(id) && outcome !== "held" && !polish)
    .map(({ id }) => id);
  return {
    points: broken.length > 0 ? 0 : Math.round((100 * fixed.length) / acts.length),
    fixed,
    broken,
  };
}
