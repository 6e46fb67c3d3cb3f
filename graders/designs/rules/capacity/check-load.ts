import { sum } from "../../scoring/score.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import { type BoxUse, type Calculation, usesOf } from "../../calculate/calculation.ts";
import type { Loads } from "../../calculate/load.ts";
import { trafficOf } from "../../calculate/traffic.ts";
import { bytesIn, describeUse, percent, sizeWithoutZone } from "../../calculate/use.ts";
import { type Box, capacityOf, isAwaited } from "../../graph/design.ts";
import { type Check, type Fault, GATE_FACTOR } from "../check.ts";

/** Peak, a lost zone, an empty cache and a slow provider. A box that fails at peak has its figures only there. */
export function checkLoad(calculation: Calculation): Check[] {
  const { plan, loads } = calculation;
  const atPeak = usesOf(calculation, loads.peak);
  const overloaded = new Set(atPeak.filter(({ use }) => use.share > 1).map(({ box }) => box));
  const over = (uses: readonly BoxUse[], limit: number, prefix = ""): Fault[] =>
    uses
      .filter(({ box, use }) => use.share > limit && !overloaded.has(box))
      .map((it) => faultOf(it, false, prefix));
  const peakFaults = atPeak
    .filter(({ box }) => overloaded.has(box))
    .map((it) => faultOf(it, it.use.share > GATE_FACTOR));
  const withoutZone = usesOf(calculation, loads.peak, sizeWithoutZone);
  const alreadyOver = [...overloaded].slice(0, 1).map(({ name, line }) => ({
    text: `${name} is over its limit even with all three`,
    isGate: false,
    line,
    box: name,
  }));
  const awaited = new Set(
    plan.routes
      .flatMap(({ task, hops }) => (task?.isInternal === false ? hops.filter(isAwaited) : []))
      .map(({ from }) => from),
  );
  const whileSlow = (slow: Loads): Fault[] =>
    over(
      usesOf(calculation, slow).filter(({ box }) => awaited.has(box)),
      1,
    );
  const whileEmpty = [...loads.emptyCaches].flatMap(([{ name }, cold]) =>
    over(usesOf(calculation, cold), GATE_FACTOR, `without ${name}, `).slice(0, 1),
  );
  const slowText = formatQuantity(plan.value(plan.task.provider?.slow ?? "0"), "duration");
  return [
    {
      id: "peak",
      label: "Peak",
      weight: 15,
      faults: [...peakFaults, ...storageFaults(calculation), ...providerFaults(calculation)],
    },
    {
      id: "zone",
      label: "A zone of three dies",
      weight: 10,
      faults: [...over(withoutZone, 1), ...alreadyOver],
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

function faultOf({ box, size, use }: BoxUse, isGate: boolean, prefix = ""): Fault {
  return { text: prefix + describeUse(box, use, size), isGate, line: box.line, box: box.name };
}

function providerFaults({ plan }: Calculation): Fault[] {
  const { maxRate } = plan.task.provider ?? {};
  if (maxRate === undefined) return [];
  const calls = plan.routes
    .flatMap((route) => [...trafficOf(plan, route, {})])
    .filter(([{ verb }]) => verb === "call" || verb === "visit");
  const [rate, limit] = [sum(calls.map(([, { perSecond }]) => perSecond)), plan.value(maxRate)];
  const hop = calls[0]?.[0];
  if (hop === undefined || rate <= limit) return [];
  const [asked, allowed] = [rate, limit].map((it) => formatQuantity(it, "count"));
  const text = `${hop.to.name} gets ${asked} calls a second, and can take ${allowed}`;
  return [{ text, isGate: rate > GATE_FACTOR * limit, line: hop.line, box: hop.to.name }];
}

/** A cache that has a fallback is never too small: it only misses more. */
function storageFaults({ plan, sizes }: Calculation): Fault[] {
  const hops = plan.routes.flatMap((route) => route.hops);
  const onlyCopies = new Set<Box>(
    hops
      .filter((hop) => hop.verb === "read" && plan.fallbackOf(hop) === undefined)
      .map(({ to }) => to),
  );
  return [...sizes].flatMap(([box, { shards }]) => {
    const [bytes, room] = [bytesIn(plan, box), shards * (capacityOf(box).bytes ?? Infinity)];
    if (bytes <= room || (box.kind === "cache" && !onlyCopies.has(box))) return [];
    const [held, has] = [bytes, room].map((it) => formatQuantity(it, "bytes"));
    const text = `${box.name} is ${percent(bytes / room)} full: it must hold ${held}, and has room for ${has}`;
    return [{ text, isGate: bytes > GATE_FACTOR * room, line: box.line, box: box.name }];
  });
}
