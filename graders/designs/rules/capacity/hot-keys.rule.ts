import type { Blueprint } from "../../calculate/blueprint.ts";
import { type Calculation, usesOf } from "../../calculate/calculation.ts";
import { replicasForHotKeys } from "../../calculate/hot-keys.ts";
import { regionSpreadOf } from "../../calculate/regions.ts";
import { spreadOf } from "../../calculate/shard-key.ts";
import {
  capacityOf,
  type Hop,
  isBatched,
  isLocal,
  isOneMessage,
  stepOf,
} from "../../design/design.ts";
import type { DesignTask } from "../../task/design-parts.ts";
import type { Check, Fault } from "../check.ts";
import { overloadOf } from "./load.rule.ts";
import { growthNote } from "./store-growth.ts";

type HotKey = DesignTask["hotKeys"][number];

const SALTS = 100;

/** One key is read or written far more than any other. More shards do not help with that. */
export function checkHotKeys(calculation: Calculation): Check[] {
  const { hotKeys } = calculation.blueprint.task;
  const atKeys = hotKeys.flatMap((hotKey) => faultsOf(calculation, hotKey));
  const onPaths = pathFaults(calculation).filter((it) => !atKeys.some(({ box }) => box === it.box));
  const faults = [...atKeys, ...onPaths];
  return hotKeys.length === 0 ? [] : [{ id: "hotKey", label: "A hot key", weight: 10, faults }];
}

/** The boxes that carry the peak, but not the extra requests that a hot key brings. */
function pathFaults(calculation: Calculation): Fault[] {
  const { blueprint, loads } = calculation;
  const atPeak = new Map(usesOf(calculation, loads.peak).map(({ box, use }) => [box, use.share]));
  return [...loads.surges].flatMap(([{ request }, surge]) =>
    usesOf(calculation, surge)
      .filter(({ box, use }) => use.share > 1 && (atPeak.get(box) ?? 0) <= 1)
      .map(({ box, use, load, size }): Fault => ({
        rule: "overloaded-by-hot-key",
        params: {
          ...overloadOf(box, use, size),
          request: blueprint.task.requests[request]?.label ?? request,
        },
        ...growthNote({ box, load, size }, replicasForHotKeys(blueprint, box) > 0),
        isGate: true,
        line: box.line,
        box: box.name,
      })),
  );
}

function faultsOf(
  { blueprint, sizes }: Calculation,
  { request, step, rate, isOrdered, isVital, spreadBy = [] }: HotKey,
): Fault[] {
  const hops = blueprint.route(request)?.hops ?? [];
  const taken = hops.filter((hop) => stepOf(hop) === step && hop.branch !== "rare");
  const reached = step.startsWith("read")
    ? firstReader(blueprint, hops, taken)
    : taken.filter((hop) => !isBatched(hop));
  return reached.flatMap((hop): Fault[] => {
    const { to, verb, name } = hop;
    const perSecond =
      blueprint.value(rate) / (verb === "read" ? regionSpreadOf(blueprint, hop).to : 1);
    const { keyReads, keyWrites, reads = Infinity, writes = Infinity } = capacityOf(to);
    const plain =
      verb === "read" ? (keyReads ?? reads * (sizes.get(to)?.copies ?? 1)) : (keyWrites ?? writes);
    // In `write stock + write orders [route=salted]`, the brackets stand after the whole message.
    const isSalted = hops.some(
      (it) => isOneMessage(it, hop) && it.attributes.route?.startsWith("salted") === true,
    );
    const room = !isOrdered && isSalted ? SALTS * plain : plain;
    const isSpread = spreadBy.includes(spreadOf(blueprint, to, name)?.key ?? "");
    if (isLocal(hop) || isSpread || perSecond <= room) return [];

    return [
      {
        rule: verb === "read" ? "hot-key-reads" : "hot-key-writes",
        params: { box: to.name, data: name, perSecond, limit: room },
        // The first edition fails only a key that is central to the task.
        isGate:
          (isVital || blueprint.edition.number > 1) &&
          perSecond > blueprint.edition.thresholds.hotKey * room,
        line: hop.line,
        box: to.name,
      },
    ];
  });
}

/** A hot key is always in the first cache that works, so nothing behind that cache sees its reads. */
function firstReader(blueprint: Blueprint, hops: readonly Hop[], reads: readonly Hop[]): Hop[] {
  const first = reads.find((hop) => !blueprint.isAlwaysEmpty(hop));
  if (first === undefined) return [];
  // That cache may hold something that is made from this data, such as a digest of comments.
  const isShielded =
    first.branch === "miss" &&
    hops
      .slice(0, hops.indexOf(first))
      .some(
        (hop) =>
          blueprint.data(hop.name).replaces?.includes(stepOf(first)) === true &&
          blueprint.fallbackOf(hop) !== undefined &&
          !blueprint.isAlwaysEmpty(hop),
      );
  return isShielded ? [] : [first];
}
