import { type Calculation, boxesToSize } from "../../calculate/calculation.ts";
import { keyedData, spreadOf } from "../../calculate/shard-key.ts";
import { percent } from "../../calculate/use.ts";
import { type Box, capacityOf } from "../../graph/design.ts";
import { type Check, type Fault, GATE_FACTOR } from "../check.ts";

/** The candidate sizes the boxes that matter. Silence is asked about, and not held against the design. */
export function checkSizes(calculation: Calculation): Check {
  const faults = boxesToSize(calculation).flatMap((box) => {
    const text = sizeQuestion(box) ?? keyQuestion(calculation, box);
    return text === undefined
      ? []
      : [{ text, isGate: true, isQuestion: true, line: box.line, box: box.name }];
  });
  return { id: "sizes", label: "Sizes", weight: 0, faults };
}

export function isSized({ shards, copies }: Box): boolean {
  return copies !== undefined && shards !== undefined;
}

function sizeQuestion(box: Box): string | undefined {
  if (isSized(box)) return undefined;
  if (capacityOf(box).role === "logic")
    return `${box.name} is your busiest service: how many machines does it have?`;
  if (box.shards !== undefined) return `how many copies of each shard does ${box.name} keep?`;
  return `how many shards does ${box.name} have${box.copies === undefined ? ", and how many copies of each" : ""}?`;
}

function keyQuestion({ plan }: Calculation, box: Box): string | undefined {
  const names = keyedData(plan, box);
  if (box.shards === 1 || names.length === 0 || (box.kind === "search" && box.shardKey === ""))
    return undefined;
  if (names.some((name) => spreadOf(plan, box, name) !== undefined)) return undefined;
  const choices = names.map(
    (name) => `${name} by ${Object.keys(plan.data(name).shardKeys).toSorted().join(" or ")}`,
  );
  const problem =
    box.shardKey === ""
      ? `what is the shard key of ${box.name}?`
      : `kata does not know the shard key "${box.shardKey}" of ${box.name}.`;
  return `${problem} It can compute ${choices.join("; ")}`;
}

/** A key is bad if it makes a shard hot, or has a request ask every shard where another key would not. */
export function checkShardKeys({ plan, sizes }: Calculation): Check[] {
  const keyed = [...sizes].flatMap(([box, { shards }]) =>
    shards > 1 ? keyedData(plan, box).map((name) => ({ box, shards, name })) : [],
  );
  const faults = keyed.flatMap(({ box, shards, name }): Fault[] => {
    const { key = "", hotShare = 0, scatters = [] } = spreadOf(plan, box, name) ?? {};
    const fault = (text: string): Fault[] => [
      {
        text: `with ${name} by ${key}, ${text}`,
        isGate: hotShare === 1,
        line: box.line,
        box: box.name,
      },
    ];
    const hasBetter = Object.values(plan.data(name).shardKeys).some(
      (it) => it.hotShare === 0 && it.scatters.length === 0,
    );
    const asker = scatters.find((id) =>
      plan
        .route(id)
        ?.hops.some((hop) => hop.to === box && hop.name === name && hop.verb === "read"),
    );
    if (hotShare === 1 || hotShare * shards > GATE_FACTOR)
      return fault(
        `one of the ${shards} shards of ${box.name} gets ${percent(hotShare)} of the traffic`,
      );
    return asker !== undefined && hasBetter
      ? fault(`\`${asker}\` has to read all ${shards} shards of ${box.name}`)
      : [];
  });
  return keyed.length === 0 ? [] : [{ id: "shardKeys", label: "Shard keys", weight: 10, faults }];
}
