import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Fault, gate } from "../check.ts";

/** The other kinds of ID can be as short as the task needs. */
const BITS: Readonly<Record<string, number>> = { uuid: 128, snowflake: 64 };

/** An ID that is unique because it is long cannot serve as a short key. */
export function longIds(blueprint: Blueprint, { task, hops }: Route): Fault[] {
  if (task?.possibleIds === undefined) return [];
  const keyBits = Math.floor(Math.log2(blueprint.value(task.possibleIds)));
  return hops.flatMap((hop) => {
    const bits = BITS[hop.attributes.id ?? ""];
    return bits !== undefined && bits > keyBits && task.creates?.includes(hop.name) === true
      ? gate({ rule: "id-too-long", params: { data: hop.name, bits, keyBits } }, hop)
      : [];
  });
}
