import type { Blueprint } from "../../calculate/blueprint.ts";
import { type Hop, isAwaited, isCacheRead, isDurableWrite, stepOf } from "../../design/design.ts";
import type { ComparedRequest, Pair, RequestResult, StepMode } from "./comparison.ts";
import { hasFinalFigures, type JudgedDesign, weaknessesIn } from "./judged-design.ts";
import { clearlyLower, mapPair } from "./pair.ts";

/** The model is not exact enough for a smaller difference to mean anything. */
export const CLEARLY_SLOWER = 1.15;

export function compareRequests(designs: Pair<JudgedDesign>): ComparedRequest[] {
  const blueprints = mapPair(designs, ({ calculation }) => calculation.blueprint);
  const [blueprint] = blueprints;
  return Object.entries(blueprint.task.requests).map(([id, { label, maxLatency }]) => {
    const results = mapPair(designs, (design) => resultOf(design, id));
    const [first, second] = mapPair(results, ({ latencyMs }) => latencyMs);
    const isTimed = first !== undefined && second !== undefined && designs.every(hasFinalFigures);
    return {
      id,
      label,
      limitMs: maxLatency === undefined ? undefined : 1_000 * blueprint.value(maxLatency),
      results,
      faster: isTimed ? clearlyLower([first, second], CLEARLY_SLOWER) : undefined,
      steps: results.every(({ isFinished }) => isFinished) ? differingSteps(blueprints, id) : [],
    };
  });
}

function resultOf(design: JudgedDesign, id: string): RequestResult {
  const { verdict, gaps } = design;
  const isFinished = !gaps.unfinished.includes(id);
  const path = isFinished ? verdict.paths.find(({ request }) => request === id) : undefined;
  const overloadedBox = verdict.boxes.find(
    ({ name, use = 0 }) => use > 1 && path?.waitsFor?.some(({ box }) => box === name),
  )?.name;
  const delays = weaknessesIn(design, "latency").filter(
    (it) =>
      (it.rule === "request-too-slow" || it.rule === "polls-too-seldom") &&
      it.params.request === id,
  );
  return {
    isFinished,
    latencyMs: overloadedBox === undefined ? path?.latencyMs : undefined,
    overloadedBox,
    faults: [...weaknessesIn(design, `request.${id}`), ...delays],
  };
}

function differingSteps(blueprints: Pair<Blueprint>, request: string): ComparedRequest["steps"] {
  const steps = new Set(
    blueprints.flatMap((blueprint) => taskHops(blueprint, request).map(stepOf)),
  );
  return [...steps]
    .map((step) => ({
      step,
      modes: mapPair(blueprints, (blueprint) => modeOf(blueprint, request, step)),
    }))
    .filter(({ modes: [first, second] }) => first !== second);
}

function modeOf(blueprint: Blueprint, request: string, step: string): StepMode {
  const hops = taskHops(blueprint, request).filter((hop) => stepOf(hop) === step);
  const [first] = hops;
  if (first === undefined) {
    // A job's read is of no use to the request.
    const isInJob = taskHops(blueprint, undefined).some(
      (hop) => hop.verb !== "read" && stepOf(hop) === step,
    );
    return isInJob ? "job" : "lacks";
  }
  // Where data goes to both a database and a cache, the write to the database is the one that counts.
  const decisive = hops.some(isDurableWrite) ? hops.filter(isDurableWrite) : hops;
  if (!decisive.some(isAwaited)) return "defers";
  return isCacheRead(first) && !blueprint.isAlwaysEmpty(first) ? "caches" : "waits";
}

/** The steps that mean the same in any design: those on the task's data, its work, its provider and its clients. */
function taskHops(blueprint: Blueprint, request: string | undefined): Hop[] {
  const hops = blueprint.routes
    .filter((route) => route.request === request)
    .flatMap((it) => it.hops);
  // A design need not mark the miss: it may read the store, and then write the cache.
  const refillsCache = (hop: Hop): boolean => {
    const before = hops.slice(0, hops.indexOf(hop)).findLast(({ name }) => name === hop.name);
    const followsStore = before?.verb === "read" && !isCacheRead(before);
    return blueprint.isFill(hop) && (hop.branch === "miss" || followsStore);
  };
  const isOfTask = (hop: Hop): boolean =>
    hop.verb === "read" || hop.verb === "write"
      ? blueprint.data(hop.name).isListed && !refillsCache(hop)
      : ["work", "call", "push"].includes(hop.verb);
  return hops.filter((hop) => hop.branch !== "rare" && isOfTask(hop));
}
