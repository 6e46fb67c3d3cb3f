import type { Blueprint } from "../../calculate/blueprint.ts";
import { type Box, type Hop, isBatched, isLocal } from "../../design/design.ts";
import { sum } from "../../quantity/score.ts";
import type { SlidingWindow } from "../../task/timed-work.ts";
import { timerSeconds } from "./timer-delays.ts";

/** The periods of the timers that an event waits for in turn. Undefined if the event never arrives. */
type Periods = readonly number[] | undefined;

/** The timers on the quickest path from an event to the request that reads its window. */
export function periodsToReader(blueprint: Blueprint, window: SlidingWindow): Periods {
  const { writtenBy } = blueprint.data(window.data);
  const intake = writtenBy.flatMap((id) => blueprint.route(id)?.hops ?? []);
  const servers = new Set(intake.map(({ to }) => to).filter((it) => it.capacity.role === "logic"));
  const writers = new Set(intake.filter(isStoring).map(({ from }) => from));
  const stored = new Map<Box, Map<string, Periods>>();
  const heldBy = (box: Box): Periods => quickest([...(stored.get(box)?.values() ?? [])]);
  let hasChanged = true;

  function store({ to, name }: Hop, periods: Periods): void {
    const byData = stored.get(to) ?? new Map<string, Periods>();
    if (delaySeconds(periods) >= delaySeconds(byData.get(name))) return;
    stored.set(to, byData.set(name, periods));
    hasChanged = true;
  }

  function inputOf(hop: Hop): Periods {
    const { verb, from, to, name } = hop;
    if (from.capacity.role === "broker") return heldBy(from) ?? [];
    // A server that gets the events may keep them in its memory without a step.
    if (isStoring(hop)) return servers.has(from) && !isLocal(hop) ? [] : undefined;
    if (verb !== "read") return servers.has(to) && !writers.has(to) ? [] : heldBy(to);
    // A replica or a view is filled without a step.
    const isCopy =
      blueprint.writersOf(to, name).size === 0 && blueprint.fallbackOf(hop) === undefined;
    return isCopy && mayHoldEvents(hop) ? [] : stored.get(to)?.get(name);
  }

  function mayHoldEvents({ name }: Hop): boolean {
    return blueprint.data(name).loss !== "never" || name === window.events;
  }

  for (const hop of intake.filter(isStoring)) store(hop, isBatched(hop) ? [timerSeconds(hop)] : []);
  while (hasChanged) {
    hasChanged = false;
    for (const { hops } of blueprint.routes.filter(({ task }) => task === undefined)) {
      const byTimer = new Map<number, Periods>();
      const queried = new Set<Box>();
      for (const hop of hops) {
        if (hop.verb === "read" && mayHoldEvents(hop)) queried.add(hop.to);
        // A store can compute a write from its own data, as with ZUNIONSTORE or a materialized view.
        const inStore = hop.verb === "write" && !queried.has(hop.to) ? heldBy(hop.to) : undefined;
        const period = timerSeconds(hop);
        byTimer.set(
          period,
          quickest([byTimer.get(period), heldBy(hop.from), inputOf(hop), inStore]),
        );
        if (!isStoring(hop)) continue;
        for (const [inputPeriod, input] of byTimer)
          store(hop, input && [...input, Math.max(inputPeriod, period)]);
      }
    }
  }
  const { hops = [] } = blueprint.route(window.readIn) ?? {};
  return quickest(hops.flatMap((hop) => [heldBy(hop.from), inputOf(hop)]));
}

function isStoring({ verb }: Hop): boolean {
  return verb === "write" || verb === "send";
}

function delaySeconds(periods: Periods): number {
  return periods === undefined ? Infinity : sum(periods);
}

function quickest(paths: readonly Periods[]): Periods {
  return paths.reduce((a, b) => (delaySeconds(b) < delaySeconds(a) ? b : a), undefined);
}
