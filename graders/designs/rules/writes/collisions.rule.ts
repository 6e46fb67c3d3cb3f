import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { isDurableWrite } from "../../design/design.ts";
import { type Fault, ask, gate, placeOf } from "../check.ts";

const DISTINCT_IDS = ["counter", "uuid", "snowflake", "natural"];
const REFUSING_GUARDS = ["state", "unique", "version", "atomic", "lock"];

/** Two new rows may get the same ID. Then the store must refuse the second. */
export function collisions(_: Blueprint, { task, hops }: Route): Fault[] {
  const writes = hops.filter(
    (hop) => hop.verb === "write" && hop.branch !== "rare" && isDurableWrite(hop),
  );
  return writes.flatMap((hop) => {
    const { id, mode, guard = "" } = hop.attributes;
    const creates =
      task?.creates?.includes(hop.name) === true &&
      hop === writes.find(({ name }) => name === hop.name);
    if (id === undefined) return creates ? ask(hop, "id") : [];
    if (DISTINCT_IDS.includes(id) || mode === "insert" || REFUSING_GUARDS.includes(guard))
      return [];
    if (mode === undefined)
      return ask(hop, "mode", "overwrite insert", {
        rule: "ask-taken-id",
        params: { at: placeOf(hop) },
      });
    return gate({ rule: "id-collision", params: { data: hop.name } }, hop);
  });
}
