import type { Route } from "./blueprint.ts";
import { type Calculation, usesOf } from "./calculation.ts";
import { type Latency, latencyOf } from "./latency.ts";

const known = new WeakMap<Calculation, Map<Route, Latency>>();

/** The latency of each request that somebody waits for. */
export function latenciesOf(calculation: Calculation): Map<Route, Latency> {
  const latencies = known.get(calculation) ?? computeLatencies(calculation);
  known.set(calculation, latencies);
  return latencies;
}

function computeLatencies(calculation: Calculation): Map<Route, Latency> {
  const { blueprint, loads } = calculation;
  const uses = new Map(usesOf(calculation, loads.peak).map(({ box, use }) => [box, use.share]));
  const timed = blueprint.routes.filter(({ task }) => task?.maxLatency !== undefined);
  return new Map(
    timed.map((route) => [route, latencyOf(blueprint, route, (box) => uses.get(box) ?? 0)]),
  );
}
