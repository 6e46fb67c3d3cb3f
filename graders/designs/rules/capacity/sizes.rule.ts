import { type Calculation, boxesToSize } from "../../calculate/calculation.ts";
import type { Blueprint } from "../../calculate/blueprint.ts";
import { keyedData, spreadOf } from "../../calculate/shard-key.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { type Box, capacityOf } from "../../design/design.ts";
import type { Check, Fault } from "../check.ts";

/** The candidate sizes the boxes that matter. A missing size is a question, and not a failure. */
export function checkSizes(calculation: Calculation): Check {
  const faults = boxesToSize(calculation).flatMap((box) => {
    const question = sizeQuestion(box) ?? keyQuestion(calculation, box);
    return question === undefined
      ? []
      : [{ ...question, isGate: true, isQuestion: true, line: box.line, box: box.name }];
  });
  return { id: "sizes", label: "Machines, shards and replicas", weight: 0, faults };
}

export function isSized({ shards, copies }: Box): boolean {
  return copies !== undefined && shards !== undefined;
}

function sizeQuestion(box: Box): Diagnostic | undefined {
  if (isSized(box)) return undefined;
  const params = { box: box.name };
  if (capacityOf(box).role === "logic") return { rule: "machines-missing", params };
  if (box.shards !== undefined) return { rule: "copies-missing", params };
  return { rule: "shards-missing", params: { ...params, hasCopies: box.copies !== undefined } };
}

function keyQuestion({ blueprint }: Calculation, box: Box): Diagnostic | undefined {
  const names = keyedData(blueprint, box);
  if (box.shards === 1 || names.length === 0 || (box.kind === "search" && box.shardKey === ""))
    return undefined;
  if (names.some((name) => spreadOf(blueprint, box, name) !== undefined)) return undefined;
  const choices = names.map((data) => ({
    data,
    keys: Object.keys(blueprint.data(data).shardKeys).toSorted(),
  }));
  return box.shardKey === ""
    ? { rule: "shard-key-missing", params: { box: box.name, choices } }
    : { rule: "shard-key-unknown", params: { box: box.name, key: box.shardKey, choices } };
}

/** A key is bad if it makes a shard hot, or has a request ask every shard where another key would not. */
export function checkShardKeys({ blueprint, sizes }: Calculation): Check[] {
  const keyed = [...sizes].flatMap(([box, { shards }]) =>
    shards > 1 ? judgedData(blueprint, box).map((name) => ({ box, shards, name })) : [],
  );
  const faults = keyed.flatMap(({ box, shards, name }): Fault[] => {
    const { key = "", hotShare = 0, scatters = [] } = spreadOf(blueprint, box, name) ?? {};
    const sharded = { box: box.name, data: name, key, shards };
    const place = { isGate: hotShare === 1, line: box.line, box: box.name };
    const hasBetter = Object.values(blueprint.data(name).shardKeys).some(
      (it) => it.hotShare === 0 && it.scatters.length === 0,
    );
    const askers = scatters.filter((id) =>
      blueprint
        .route(id)
        ?.hops.some((hop) => hop.to === box && hop.name === name && hop.verb === "read"),
    );
    const core = askers.find((id) => blueprint.task.coreRequests?.includes(id));
    const asker = core ?? askers[0];
    if (hotShare === 1 || hotShare * shards > blueprint.edition.thresholds.hotShard)
      return [{ rule: "hot-shard", params: { ...sharded, share: hotShare }, ...place }];
    if (asker === undefined || !hasBetter) return [];
    const isGate = core !== undefined && shards > blueprint.edition.thresholds.scatteredShards;
    return [
      { rule: "read-of-all-shards", params: { ...sharded, request: asker }, ...place, isGate },
    ];
  });
  return keyed.length === 0
    ? []
    : [{ id: "shardKeys", label: "Partition keys", weight: 10, faults }];
}

/** A cache needs no partition key. From the second edition, a key that it does state is judged too. */
function judgedData(blueprint: Blueprint, box: Box): string[] {
  if (box.kind !== "cache" || blueprint.edition.number === 1) return keyedData(blueprint, box);
  return [...blueprint.heldBy(box).keys()].filter(
    (name) => spreadOf(blueprint, box, name) !== undefined,
  );
}
