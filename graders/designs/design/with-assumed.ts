import { type AssumedValue, isAt } from "./assumption.ts";
import type { Design, Hop } from "./design.ts";

/** A copy of a design whose steps have these values. The sheet's text stays the user's, and so do all edits of it. */
export function withAssumed(design: Design, values: readonly AssumedValue[]): Design {
  const copies = new Map<Hop, Hop>();
  const copyOf = (hop: Hop): Hop => {
    const known = copies.get(hop);
    if (known !== undefined) return known;
    const attributes: Record<string, string> = { ...hop.attributes };
    for (const { attribute, value, steps } of values)
      if (steps.some((step) => isAt(step, hop))) attributes[attribute] = value;
    const { stated = hop.attributes } = hop;
    const copy = { ...hop, attributes, stated, parent: hop.parent && copyOf(hop.parent) };
    copies.set(hop, copy);
    return copy;
  };
  return { ...design, paths: design.paths.map((it) => ({ ...it, hops: it.hops.map(copyOf) })) };
}
