import type {
  BudgetResult,
  GradeReport,
  PropertyResult,
} from "../../content/model/grade-report.ts";

/**
 * What a grade covered: everything, all properties but no budgets, or less than that. A trial's
 * points do not count.
 */
export type Scope = "whole" | "properties" | "trial";

/** A grade as stored in the history: outcomes and measurements, without counterexamples. */
export interface Grade {
  /** 1 when it was read from a full report, which is what the first release stored. */
  readonly schemaVersion: 1 | 2;
  /** Distinguishes a grade from the events in the history. */
  readonly event?: undefined;
  readonly id: string;
  readonly kata: string;
  readonly at: string;
  readonly scope: Scope;
  readonly verdict: GradeReport["verdict"];
  readonly reason: GradeReport["reason"];
  readonly points: number;
  readonly specHash: string;
  readonly referenceHash: string | undefined;
  readonly attemptHash: string;
  /** Relative to the workspace; absolute in format 1. */
  readonly file: string;
  readonly seed: number;
  readonly versions: { readonly kata: string; readonly node: string };
  readonly properties: readonly [id: string, outcome: PropertyResult["outcome"], points: number][];
  readonly budgets: readonly [
    id: string,
    outcome: BudgetResult["outcome"],
    kind: BudgetResult["kind"],
    ratio?: number,
  ][];
  /** Format 1 only, which has no separate report file. */
  readonly measured?: readonly BudgetResult[];
}

export function scopeOf({ options, score }: GradeReport): Scope {
  const { only, runs, replay, pins, budget } = options;
  if ([only, runs, replay, pins].some((option) => option !== undefined)) return "trial";
  return budget && score.judged === score.of ? "whole" : "properties";
}

export function isFullGrade({ scope }: Grade): boolean {
  return scope === "whole";
}

export function isPass(grade: Grade): boolean {
  return isFullGrade(grade) && grade.verdict === "passed";
}

/** The highest-scoring grade that is not a trial. Ties go to the last one. */
export function bestOf<Scored extends Pick<Grade, "scope" | "points">>(
  grades: readonly Scored[],
): Scored | undefined {
  return grades.reduce<Scored | undefined>(
    (best, grade) => (grade.scope === "trial" || grade.points < (best?.points ?? 0) ? best : grade),
    undefined,
  );
}

export function gradeOf(report: GradeReport): Grade {
  return {
    schemaVersion: 2,
    id: report.id,
    kata: report.kata,
    at: report.times.startedAt,
    scope: scopeOf(report),
    verdict: report.verdict,
    reason: report.reason,
    points: report.score.points,
    specHash: report.specHash,
    referenceHash: report.referenceHash,
    attemptHash: report.subject.hash,
    file: report.subject.file,
    seed: report.seed,
    versions: { kata: report.environment.kata, node: report.environment.node },
    properties: report.properties.map(({ id, outcome, points }) => [id, outcome, points]),
    budgets: report.budgets.map(({ id, outcome, kind, ratio }) =>
      ratio === undefined ? [id, outcome, kind] : [id, outcome, kind, ratio],
    ),
  };
}
