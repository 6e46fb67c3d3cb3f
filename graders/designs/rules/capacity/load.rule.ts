import { type BoxUse, type Calculation, usesOf } from "../../calculate/calculation.ts";
import type { Loads } from "../../calculate/load.ts";
import { trafficOf } from "../../calculate/traffic.ts";
import { bytesIn, sizeWithoutZone } from "../../calculate/use.ts";
import { type Box, capacityOf, isAwaited, stepOf } from "../../design/design.ts";
import { count, percent } from "../../quantity/figures.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import { sum } from "../../quantity/score.ts";
import type { Message } from "../../text/message.ts";
import type { Check, Fault } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { readsOwnCache } from "../steps/shapes.ts";
import { type Overload, overloaded, overloadFault, overloadOf } from "./overload.ts";
import { growthNote, STORE_GROWTH_MESSAGES } from "./store-growth.ts";

const MESSAGES = {
  "box-overloaded": defineMessage({
    skill: "bottlenecks",
    word: (load: Overload): Message => ({
      what: overloaded(load),
      why: "Work arrives faster than the box can finish it, so callers wait longer and longer.",
      hint: load.isOnOneShard
        ? "Send this shard less work, or spread the work with another partition key."
        : "Send this box less work, or give it more machines.",
      lesson: "sizing",
    }),
    examples: [
      {
        box: "DB",
        share: 2.5,
        resource: "requests",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
      },
      {
        box: "DB",
        share: 2.5,
        resource: "requests",
        amount: 75_000,
        machines: 3,
        isOnOneShard: true,
        isPerRegion: true,
      },
      {
        box: "DB",
        share: 2.5,
        resource: "workMachines",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
      },
      {
        box: "DB",
        share: 2.5,
        resource: "bytes",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
      },
      {
        box: "DB",
        share: 2.5,
        resource: "connections",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
      },
      {
        box: "DB",
        share: 2.5,
        resource: "waitingCalls",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
      },
    ],
  }),
  "store-full": defineMessage({
    skill: "bottlenecks",
    word: (p: { box: string; bytes: number; roomBytes: number }): Message => ({
      what: `${p.box} is ${percent(p.bytes / p.roomBytes)} full: it must hold ${formatQuantity(p.bytes, "bytes")}, but has room for only ${formatQuantity(p.roomBytes, "bytes")}.`,
      why: "A full store refuses writes.",
      hint: "Add shards. More replicas add no room, because each replica holds all the data of its shard.",
      lesson: "sizing",
    }),
    examples: [{ box: "DB", bytes: 2e14, roomBytes: 7e13 }],
  }),
  "provider-overloaded": defineMessage({
    skill: "bottlenecks",
    word: (p: { box: string; perSecond: number; limit: number }): Message => ({
      what: `${p.box} gets ${count(p.perSecond)} calls a second, but accepts only ${count(p.limit)}.`,
      why: "It refuses the rest.",
      hint: "You cannot add machines to another company's service, so call it less often.",
    }),
    examples: [{ box: "Bank", perSecond: 5_000, limit: 1_000 }],
  }),
  "overloaded-without-zone": defineMessage({
    skill: "replication",
    word: (load: Overload): Message => ({
      what: overloaded(load),
      why: "An availability zone (a data center) takes a third of the machines with it when it fails, and the rest must still carry the peak.",
      hint: "Add machines or replicas until the box can lose a third of them.",
      lesson: "sizing",
    }),
    examples: [
      {
        box: "DB",
        share: 2.5,
        resource: "requests",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
      },
    ],
  }),
  "overloaded-with-all-zones": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `${p.box} is overloaded even while all three availability zones (data centers) are running.`,
      why: "It has no spare capacity to take over from a zone that fails.",
      hint: "First give it enough capacity for the normal peak.",
      lesson: "sizing",
    }),
    examples: [{ box: "DB" }],
  }),
  "overloaded-without-cache": defineMessage({
    skill: "caching",
    word: (p: Overload & { cache: string }): Message => ({
      what: `While ${p.cache} is empty, ${overloaded(p)}`,
      why: "Until the cache has filled again, every read that it would have answered reaches this box.",
      hint: "Give this box enough capacity for those reads, or put a second layer of cache in front of it.",
      lesson: "coldCache",
    }),
    examples: [
      {
        box: "DB",
        share: 2.5,
        resource: "requests",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
        cache: "Redis",
      },
    ],
  }),
  "overloaded-by-slow-provider": defineMessage({
    skill: "retries",
    word: (load: Overload): Message => ({
      what: overloaded(load),
      why: "When the provider is slow, the waiting calls pile up, and leave no room for other users.",
      hint: "Limit the wait with a timeout, or let a worker behind a queue make the call.",
      lesson: "timeouts",
    }),
    examples: [
      {
        box: "DB",
        share: 2.5,
        resource: "requests",
        amount: 75_000,
        machines: 3,
        isOnOneShard: false,
        isPerRegion: false,
      },
    ],
  }),
  ...STORE_GROWTH_MESSAGES,
};

export const LOAD_RULE: Rule<typeof MESSAGES> = {
  title: "Each box carries its load",
  since: 1,
  stage: "load",
  check: checkLoad,
  messages: MESSAGES,
  checks: {
    peak: {
      tests: "Every box carries the peak load, and holds its data.",
      evidence: { skill: "bottlenecks", needsSizes: true },
      interview: {
        order: 90,
        defersToRule: true,
        scene: "It is the busiest hour of the day. Which box gives way first",
        asksForBox: true,
        hint: "For each box, multiply the request's rate by the calls that it gets for one request. Then compare that with one machine.",
        worked:
          "First name what runs out. Reads take a cache or more replicas, writes and bytes take more shards or batching, and connections take more machines. A queue smooths a short burst, but adds no capacity.",
        gap: "Carrying the peak",
        lesson: "partitioning",
        katas: ["capacity-estimator", "consistent-hashing"],
      },
    },
    zone: {
      tests: "One of three availability zones fails.",
      evidence: { skill: "replication", needsSizes: true },
      interview: {
        order: 160,
        scene:
          "One of your three availability zones goes dark at peak. Which box is overloaded now",
        asksForBox: true,
        hint: "What is left has to carry half as much again, or twice as much if there were only two replicas.",
        worked:
          "Buy the headroom before the failure: with three availability zones, run each box under two thirds at peak, or under half if it has only two or four machines or replicas. Scaling out afterward takes minutes, and everybody else is asking for machines too.",
        gap: "Headroom",
        lesson: "operations",
        katas: ["availability-math"],
      },
    },
    coldCache: {
      tests: "A cache restarts empty.",
      evidence: {
        skill: "caching",
        needsSizes: true,
        isPutToTest: (blueprint) => blueprint.hops.some((hop) => readsOwnCache(blueprint, hop)),
      },
      interview: {
        order: 170,
        scene: "Your cache restarts empty on an ordinary day. Which box suffers",
        asksForBox: true,
        hint: "At a hit rate of 90%, what is behind the cache gets ten times its usual reads.",
        worked:
          "Give the store enough replicas to carry the average load alone, or keep a second layer of cache. Let one request fetch each key while the others wait, and admit traffic gradually as the cache fills.",
        gap: "Cold caches",
        lesson: "caching",
        katas: ["cache-aside", "multi-level-cache"],
      },
    },
    slowProvider: {
      tests: "The provider becomes slow.",
      evidence: {
        skill: "retries",
        needsSizes: true,
        isPutToTest: ({ hops }) => hops.some((hop) => stepOf(hop) === "call provider"),
      },
      interview: {
        order: 180,
        scene: "The provider still answers, but very slowly. Which box fills up",
        asksForBox: true,
        hint: "Calls in flight are the rate times the time that each takes. Who holds them?",
        worked:
          "Bound the wait with a timeout, and treat the outcome as unknown. Better still, store the request, answer, and let workers call the provider, so that a slow day grows a queue and blocks no users.",
        gap: "Slow dependencies",
        lesson: "resilience",
        katas: ["bulkhead", "circuit-breaker"],
      },
    },
  },
};

/** Peak, a lost zone, an empty cache and a slow provider. A box that fails at peak has its figures only there. */
export function checkLoad(calculation: Calculation): Check[] {
  const { blueprint, loads } = calculation;
  const atPeak = usesOf(calculation, loads.peak);
  const overloaded = new Set(atPeak.filter(({ use }) => use.share > 1).map(({ box }) => box));
  const over = (uses: readonly BoxUse[], limit: number): BoxUse[] =>
    uses.filter(({ box, use }) => use.share > limit && !overloaded.has(box));

  const peakFaults = atPeak
    .filter(({ box }) => overloaded.has(box))
    .map((it) => ({
      ...overloadFault("box-overloaded", it),
      isGate: it.use.share > blueprint.edition.thresholds.overload,
    }));
  const withoutZone = over(usesOf(calculation, loads.peak, sizeWithoutZone), 1).map((it) =>
    overloadFault("overloaded-without-zone", it),
  );
  const alreadyOver = [...overloaded].slice(0, 1).map(({ name, line }): Fault => ({
    rule: "overloaded-with-all-zones",
    params: { box: name },
    isGate: false,
    line,
    box: name,
  }));
  const awaited = new Set(
    blueprint.routes
      .flatMap(({ task, hops }) => (task?.isInternal === false ? hops.filter(isAwaited) : []))
      .map(({ from }) => from),
  );
  const whileSlow = (slow: Loads): Fault[] =>
    over(
      usesOf(calculation, slow).filter(({ box }) => awaited.has(box)),
      1,
    ).map((it) => overloadFault("overloaded-by-slow-provider", it));
  const whileEmpty = [...loads.emptyCaches].flatMap(([{ name }, cold]) =>
    over(usesOf(calculation, cold), blueprint.edition.thresholds.emptyCache)
      .slice(0, 1)
      .map(({ box, use, load, size }): Fault => ({
        rule: "overloaded-without-cache",
        params: { ...overloadOf(box, use, size), cache: name },
        ...growthNote({ box, load, size }),
        isGate: false,
        line: box.line,
        box: box.name,
      })),
  );
  const slowText = formatQuantity(
    blueprint.value(blueprint.task.provider?.slow ?? "0"),
    "duration",
  );
  return [
    {
      id: "peak",
      label: "Peak",
      weight: 15,
      faults: [...peakFaults, ...storageFaults(calculation), ...providerFaults(calculation)],
    },
    {
      id: "zone",
      label: "One of three availability zones fails",
      weight: 10,
      faults: [...withoutZone, ...alreadyOver],
    },
    ...(loads.emptyCaches.size === 0
      ? []
      : [{ id: "coldCache", label: "A cache restarts empty", weight: 10, faults: whileEmpty }]),
    ...(loads.slowProvider === undefined
      ? []
      : [
          {
            id: "slowProvider",
            label: `The provider takes ${slowText}`,
            weight: 10,
            faults: whileSlow(loads.slowProvider),
          },
        ]),
  ];
}

function providerFaults({ blueprint }: Calculation): Fault[] {
  const { maxRate } = blueprint.task.provider ?? {};
  if (maxRate === undefined) return [];
  const calls = blueprint.routes
    .flatMap((route) => [...trafficOf(blueprint, route, {})])
    .filter(([{ verb }]) => verb === "call" || verb === "visit");
  const [rate, limit] = [
    sum(calls.map(([, { perSecond }]) => perSecond)),
    blueprint.value(maxRate),
  ];
  const hop = calls[0]?.[0];
  if (hop === undefined || rate <= limit) return [];
  const params = { box: hop.to.name, perSecond: rate, limit };
  return [
    {
      rule: "provider-overloaded",
      params,
      isGate: rate > blueprint.edition.thresholds.overload * limit,
      line: hop.line,
      box: hop.to.name,
    },
  ];
}

/** A cache that has a fallback is never too small: it only misses more. */
function storageFaults({ blueprint, sizes }: Calculation): Fault[] {
  const hops = blueprint.routes.flatMap((route) => route.hops);
  const onlyCopies = new Set<Box>(
    hops
      .filter((hop) => hop.verb === "read" && blueprint.fallbackOf(hop) === undefined)
      .map(({ to }) => to),
  );
  return [...sizes].flatMap(([box, { shards }]): Fault[] => {
    const [bytes, room] = [bytesIn(blueprint, box), shards * (capacityOf(box).bytes ?? Infinity)];
    if (bytes <= room || (box.kind === "cache" && !onlyCopies.has(box))) return [];
    const params = { box: box.name, bytes, roomBytes: room };
    return [
      {
        rule: "store-full",
        params,
        isGate: bytes > blueprint.edition.thresholds.overload * room,
        line: box.line,
        box: box.name,
      },
    ];
  });
}
