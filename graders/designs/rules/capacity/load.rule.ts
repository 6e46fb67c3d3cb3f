import { type BoxUse, type Calculation, usesOf } from "../../calculate/calculation.ts";
import type { Loads } from "../../calculate/load.ts";
import { trafficOf } from "../../calculate/traffic.ts";
import { bytesIn, type Size, sizeWithoutZone, type Use } from "../../calculate/use.ts";
import { type Box, capacityOf, isAwaited } from "../../design/design.ts";
import type { Overload } from "../../messages/topics/load.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import { sum } from "../../quantity/score.ts";
import type { Check, Fault } from "../check.ts";
import { growthNote } from "./store-growth.ts";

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

/** A box over its limit, which costs points. */
export function overloadFault(
  rule: "box-overloaded" | `overloaded-${"without-zone" | "without-region" | "by-slow-provider"}`,
  { box, size, load, use }: BoxUse,
): Fault {
  return {
    rule,
    params: overloadOf(box, use, size),
    ...growthNote({ box, load, size }),
    isGate: false,
    line: box.line,
    box: box.name,
  };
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

export function overloadOf(
  { name, regions = 1 }: Box,
  { share, resource, amount, isOnOneShard = false }: Use,
  { shards, copies }: Size,
): Overload {
  const machines = Math.round((isOnOneShard ? 1 : shards) * copies);
  return { box: name, share, resource, amount, machines, isOnOneShard, isPerRegion: regions > 1 };
}
