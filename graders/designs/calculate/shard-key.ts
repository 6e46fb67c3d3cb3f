import { type Box, type Step, spreadsByItself, stepNameOf } from "../model/design.ts";
import type { Blueprint } from "./blueprint.ts";
import { generalKindOf } from "../problem/capacities.ts";
import { mayKnowKey, statesKey } from "./known-keys.ts";
import { readersOfLocalIndex } from "./local-indexes.ts";
import { spreadEventWrites } from "./event-rows.ts";
import { mainPlacementOf } from "./placement-of.ts";

/** How a box's shard key distributes one kind of data over the shards. */
export interface Spread {
  readonly key: string;
  readonly hotShare: number;
  readonly scatters: readonly string[];
}

/** How a box's partition key spreads some data. Undefined if the box states no key for that data. */
export function spreadOf(blueprint: Blueprint, box: Box, name: string): Spread | undefined {
  const key = blueprint.design.partitions.get(box)?.byData.get(name);
  if (key === undefined) return undefined;
  // If events are partitioned by their own IDs, no shard is hot, but every read that counts them must ask all shards.
  if (spreadEventWrites(blueprint).some((step) => step.to === box && step.name === name)) {
    const requests = Object.keys(blueprint.task.requests);
    const scatters = requests.filter((id) => readsOf(blueprint, id, box, name).length > 0);
    return { key: "id", hotShare: 0, scatters };
  }
  // The only key that the design problem does not list is `time`. It sends all new rows to one
  // shard, hence the default `hotShare` of 1.
  const { shardKeys } = blueprint.data(name);
  const { hotShare = 1, scatters = [], scattersUnless = [] } = shardKeys[key] ?? {};
  const unaware = scattersUnless.filter(
    ({ request, takes }) =>
      blueprint.route(request)?.steps.some((step) => stepNameOf(step) === takes) !== true,
  );
  const assumed = [
    ...scatters,
    ...unaware.map(({ request }) => request),
    ...readersOfLocalIndex(blueprint, box, name, key),
  ];
  const isTold = (request: string): boolean =>
    readsOf(blueprint, request, box, name).some(
      (read) => statesKey(blueprint, read, key) && mayKnowKey(blueprint, read, key),
    );
  return { key, hotShare, scatters: assumed.filter((request) => !isTold(request)) };
}

/**
 * Whether a read has to ask every shard, because the design problem or the step itself says
 * that it lacks the partition key.
 */
export function asksEveryShard(blueprint: Blueprint, read: Step, request = ""): boolean {
  const { verb, to, name, attributes } = read;
  if (verb !== "read") return false;
  const { key = "", scatters = [] } = spreadFor(blueprint, to, name, request) ?? {};
  if (scatters.includes(request)) return true;
  if (spreadsByItself(to)) return false;
  if (attributes.knows === "none") return true;
  // A request may get some rows' partition keys from an earlier list (`scattersUnless`). It still
  // has to ask every shard in a read that selects rows by a different key.
  const { shardKeys } = blueprint.data(name);
  const isLearned = shardKeys[key]?.scattersUnless?.some((it) => it.request === request) === true;
  if (!isLearned || statesKey(blueprint, read, key)) return false;
  return Object.keys(shardKeys).some((other) => statesKey(blueprint, read, other));
}

/** The steps in which a request reads some data from a box. */
export function readsOf(blueprint: Blueprint, request: string, box: Box, name: string): Step[] {
  const { steps = [] } = blueprint.route(request) ?? {};
  return steps.filter((step) => step.verb === "read" && step.to === box && step.name === name);
}

/** The kinds of data in a box for which a shard key must be stated. A cache spreads its keys by itself. */
export function keyedData(blueprint: Blueprint, box: Box): string[] {
  if (box.kind === "cache" || spreadsByItself(box)) return [];
  return [...blueprint.heldBy(box).keys()].filter(
    (name) => Object.keys(blueprint.data(name).shardKeys).length > 0,
  );
}

/** How a step's data is spread. A search index is split by document unless the key says otherwise. */
export function spreadFor(
  blueprint: Blueprint,
  box: Box,
  name: string,
  request = "",
): Spread | undefined {
  if (spreadsByItself(box)) return undefined;
  const stated = spreadOf(blueprint, box, name);
  if (stated !== undefined || generalKindOf(box.kind) !== "search") return stated;
  return { key: "document", hotShare: 0, scatters: [request] };
}

/** The key by which a box partitions some data, if the box's row or the primary key of the data's table says so. */
export function partitionKeyOf(blueprint: Blueprint, box: Box, name: string): string | undefined {
  const { byData, keys = [] } = blueprint.design.partitions.get(box) ?? {};
  const stated = byData?.get(name);
  if (stated !== undefined) return stated;
  const main = mainPlacementOf(blueprint, name);
  const first = main?.table.keys.find(({ kind }) => kind !== "index" && kind !== "unique");
  return first && keys.find((key) => main?.roles.get(key)?.name === first.columns[0]);
}
