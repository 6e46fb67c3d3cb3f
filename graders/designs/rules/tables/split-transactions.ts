import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { mainPlacementOf } from "../../calculate/placement-of.ts";
import { partitionKeyOf } from "../../calculate/shard-key.ts";
import type { Placement } from "../../model/bound-model.ts";
import { type Box, type Step, isOneMessage, stepsBefore } from "../../model/design.ts";
import { isSameKey } from "../../model/is-same-key.ts";
import { columnsPickedApart } from "../../model/own-values.ts";
import { ownId } from "../../resolve/tables/match-columns.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { hasColumnFor, isOwnId } from "./split-unique-keys.ts";

export interface SplitTransaction {
  readonly box: string;
  readonly data: string;
  readonly partitionKey: string;
  /** The data whose row may be on another shard. It can be `data` again. */
  readonly other: string;
}

/**
 * Finds two rows that this write's transaction covers, but that may be on different shards. Data that
 * the design problem does not list, such as an outbox, is assumed to be on the same shard.
 */
export function splitTransaction(
  blueprint: Blueprint,
  { steps }: Route,
  step: Step,
): SplitTransaction | undefined {
  const earlier = stepsBefore(step, steps).filter(
    ({ verb, to }) => verb === "write" && to === step.to,
  );
  const joined = step.attributes.commit === "together" ? earlier.at(-1) : undefined;
  for (const first of earlier) {
    if (first !== joined && !isOneMessage(first, step)) continue;
    if (first.name === step.name) {
      const split = splitRowsOf(blueprint, first, step);
      if (split !== undefined) return split;
      continue;
    }
    // Sort the names, so that one answer covers both orders of writing.
    const [a = "", b = ""] = [first.name, step.name].toSorted();
    const split = splitOf(blueprint, step.to, a, b) ?? splitOf(blueprint, step.to, b, a);
    if (split !== undefined) return split;
  }
  return undefined;
}

/** Finds two rows of one table that have different partition keys, as the accounts of a transfer do. */
function splitRowsOf(blueprint: Blueprint, first: Step, next: Step): SplitTransaction | undefined {
  const { to: box, name: data } = next;
  const partitionKey = partitionKeyOf(blueprint, box, data);
  if (partitionKey === undefined) return undefined;
  const isApart = columnsPickedApart(first, next).some((it) => isSameKey(it, partitionKey));
  return isApart ? { box: box.name, data, partitionKey, other: data } : undefined;
}

function splitOf(
  blueprint: Blueprint,
  box: Box,
  data: string,
  other: string,
): SplitTransaction | undefined {
  const partitionKey = blueprint.design.partitions.get(box)?.byData.get(data);
  if (partitionKey === undefined || !blueprint.data(other).isListed) return undefined;
  return mayLiveApart(blueprint, box, data, partitionKey, other)
    ? { box: box.name, data, partitionKey, other }
    : undefined;
}

/** Whether the rows of `other` may be partitioned by a different key than `data` is. */
function mayLiveApart(
  blueprint: Blueprint,
  box: Box,
  data: string,
  key: string,
  other: string,
): boolean {
  const [own, theirs] = [data, other].map((name) => mainPlacementOf(blueprint, name));
  const stated = partitionKeyOf(blueprint, box, other);
  if (stated !== undefined && !isSameKey(stated, key)) return true;
  if (stated !== undefined)
    return box.kind === "kv" && theirs !== undefined && isKeyedByOther(theirs, key);

  const lookups = (blueprint.task.lookups ?? []).filter((it) => it.data === other);
  const natural = [
    ...Object.keys(blueprint.data(other).shardKeys),
    ...lookups.flatMap(({ by }) => by.slice(0, 1)),
  ];
  // A child, such as a payment's refund, can follow its parent to any shard.
  const parent = own && ownId(own.entity)?.name;
  if (natural.length === 0 || natural.some((it) => isSameKey(it, key) || it === parent))
    return false;
  // Both rows may share an area key, such as a city. They may be apart if the key is a row's ID or a user.
  return (own !== undefined && isOwnId(own, key)) || purposeOf(key) === "user";
}

/** Whether a table's primary key omits the box's partition key. In a key-value store, the table's key wins. */
function isKeyedByOther(placement: Placement, partitionKey: string): boolean {
  const { keys, columns } = placement.table;
  const main = keys.filter(({ kind }) => kind === "primary" || kind === "partition");
  const hasColumn = hasColumnFor(
    placement,
    { columns: columns.map(({ name }) => name) },
    partitionKey,
  );
  return (
    hasColumn && main.length > 0 && !main.some((it) => hasColumnFor(placement, it, partitionKey))
  );
}
