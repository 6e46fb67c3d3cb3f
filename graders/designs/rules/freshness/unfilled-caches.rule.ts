import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Fault, gate } from "../check.ts";

/** A cache that no step fills misses every time. */
export function unfilledCaches(blueprint: Blueprint, { hops }: Route): Fault[] {
  return hops
    .filter((hop) => blueprint.isAlwaysEmpty(hop))
    .map((hop) =>
      gate({ rule: "cache-not-filled", params: { data: hop.name, box: hop.to.name } }, hop),
    );
}
