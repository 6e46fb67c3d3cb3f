import type { BudgetResult } from "../../../model/grade-report.ts";
import type { GrowthBudget, GrowthPoint } from "../../../model/bench.ts";

/**
 * A slope this far over the limit between two adjacent sizes is a cliff, whatever the overall fit.
 */
const CLIFF_SLOPE = 1;
const MIN_POINTS = 2;

/**
 * Judges how the attempt's time grows, using the slope of log time against log size. It is compared
 * with the reference's slope at the same sizes, because caches and garbage collection distort both
 * alike. The steepest step between two sizes also counts, to catch a structure that is fast only up
 * to a certain size.
 */
export function judgeGrowth(budget: GrowthBudget, points: readonly GrowthPoint[]): BudgetResult {
  const { id, rule, what, maxExcess: limit } = budget;
  const kind = "growth" as const;
  const base = { id, kind, rule, what, limit, points: [...points] };
  if (points.length < MIN_POINTS) {
    const why = "even the smallest sizes took too long";
    return { ...base, outcome: "over" as const, why };
  }
  const slope = slopeOf(points, ({ attemptMs }) => attemptMs);
  const referenceSlope = slopeOf(points, ({ referenceMs }) => referenceMs);
  const step = steepestExcess(points);
  const judged = { ...base, slope, referenceSlope };
  if (slope - referenceSlope > limit) return { ...judged, outcome: "over" };
  if (step > CLIFF_SLOPE + limit) {
    return { ...judged, outcome: "over", why: "it is fast up to one size, then slow" };
  }
  return { ...judged, outcome: "within" };
}

/** Least squares on the logarithms. */
function slopeOf(points: readonly GrowthPoint[], timeOf: (point: GrowthPoint) => number): number {
  const xs = points.map(({ size }) => Math.log(size));
  const ys = points.map((point) => Math.log(timeOf(point)));
  const [meanX, meanY] = [mean(xs), mean(ys)];
  const covariance = mean(xs.map((x, i) => (x - meanX) * ((ys[i] ?? 0) - meanY)));
  return covariance / mean(xs.map((x) => (x - meanX) ** 2));
}

/** The largest difference between the two slopes from one size to the next. */
function steepestExcess(points: readonly GrowthPoint[]): number {
  const steps = points.slice(1).map((point, i) => {
    const before = points[i] ?? point;
    const pair = [before, point];
    return (
      slopeOf(pair, ({ attemptMs }) => attemptMs) - slopeOf(pair, ({ referenceMs }) => referenceMs)
    );
  });
  return Math.max(...steps);
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
