import type { BudgetResult } from "../../../graders/model/index.ts";
import { PLOT } from "../chart/plot.ts";
import type { LineChartProps, Series } from "../chart/line-chart.tsx";
import { logAxis } from "../chart/log-axis.ts";

/** Plots the attempt's and the reference's time by size, log-log, so that a slope is an exponent. */
export function growthChart(budget: BudgetResult, numbers: string): LineChartProps | undefined {
  const { what, points = [], slope, referenceSlope, limit } = budget;
  const [first] = points;
  const last = points.at(-1);
  if (first === undefined || last === undefined || points.length < 2) return undefined;
  const mine = points.map(({ size, attemptMs }) => ({
    x: size,
    y: attemptMs,
    title: `${size.toLocaleString("en")}: ${duration(attemptMs)}`,
  }));
  const reference = points.flatMap(({ size, referenceMs }) => {
    if (referenceMs === undefined) return [];
    const title = `${size.toLocaleString("en")}: ${duration(referenceMs)}, reference`;
    return { x: size, y: referenceMs, title };
  });
  const hasReference = reference.length > 0;
  const steepest = (referenceSlope ?? 0) + limit;
  const allowed = [
    { x: first.size, y: first.attemptMs },
    { x: last.size, y: first.attemptMs * (last.size / first.size) ** steepest },
  ];
  const series: Series[] = [
    ...(slope === undefined || referenceSlope === undefined
      ? []
      : [{ name: "steepest allowed", look: "limit", points: allowed } as const]),
    ...(hasReference
      ? [{ name: "reference", look: "reference", mark: "square", points: reference } as const]
      : []),
    { name: "yours", look: "mine", mark: "dot", points: mine },
  ];
  const heights = series.flatMap((one) => one.points.map(({ y }) => y));
  const sizes = points.map(({ size }) => size);
  const rows = points.map(({ size, attemptMs, referenceMs }) => {
    const row = `at ${size.toLocaleString("en")} ${duration(attemptMs)}`;
    return referenceMs === undefined ? row : `${row}, reference ${duration(referenceMs)}`;
  });
  return {
    title: hasReference ? "Time by size, yours and the reference's" : "Your time by size",
    description: `${what}. ${numbers}. ${rows.join("; ")}.`,
    x: logAxis("size (logarithmic)", sizes, [PLOT.left, PLOT.right], size),
    y: logAxis("time of a call (logarithmic)", heights, [PLOT.bottom, PLOT.top], duration),
    series,
  };
}

/** Formats milliseconds in the unit that keeps the number short. */
export function duration(ms: number): string {
  if (ms < 0.001) return `${short(ms * 1e6)} ns`;
  if (ms < 1) return `${short(ms * 1e3)} µs`;
  return ms < 1000 ? `${short(ms)} ms` : `${short(ms / 1000)} s`;
}

function size(value: number): string {
  return value.toLocaleString("en");
}

function short(value: number): string {
  return String(Number(value.toPrecision(3)));
}
