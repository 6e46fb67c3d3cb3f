import { type Calculation, usesOf } from "../../calculate/calculation.ts";
import { type Latency, latencyOf } from "../../calculate/latency.ts";
import { holdersOf } from "../../calculate/load.ts";
import type { Route } from "../../calculate/blueprint.ts";
import { regionTripsOf } from "../../calculate/regions.ts";
import { pollSeconds } from "../../calculate/traffic.ts";
import type { Check, Fault } from "../check.ts";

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

export function checkLatency(calculation: Calculation): Check {
  const { blueprint } = calculation;
  const slow = [...latenciesOf(calculation)].flatMap(
    ([
      { request = "", task, line },
      {
        ms,
        waits: [longest],
      },
    ]): Fault[] => {
      const limitMs = 1_000 * blueprint.value(task?.maxLatency ?? "0");
      if (ms <= limitMs || longest === undefined) return [];
      const box = longest.hop.to.name;
      const isAcrossRegions = regionTripsOf(blueprint, longest.hop) > 0;
      const params = { request, ms, limitMs, box, waitMs: longest.ms, isAcrossRegions };
      return [
        {
          rule: "request-too-slow",
          params,
          isGate: ms > blueprint.edition.thresholds.latency * limitMs,
          line,
          box,
        },
      ];
    },
  );
  const stale = blueprint.routes.flatMap(({ request = "", task, hops, line }): Fault[] => {
    const seconds = holdersOf(hops).length > 0 ? undefined : pollSeconds(hops);
    const limit = task?.devices && blueprint.value(task.devices.maxDelay);
    if (seconds === undefined || limit === undefined || seconds <= limit) return [];
    const params = { request, delaySeconds: seconds, limitSeconds: limit };
    return [
      {
        rule: "polls-too-seldom",
        params,
        isGate: seconds > blueprint.edition.thresholds.latency * limit,
        line,
      },
    ];
  });
  return { id: "latency", label: "Latency", weight: 15, faults: [...slow, ...stale] };
}
