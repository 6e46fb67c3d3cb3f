import fc from "fast-check";

/**
 * Picks for interleaving up to `max` concurrent actions. They shrink toward first-in, first-out
 * order.
 */
export function picks(max = 4, points = 40): fc.Arbitrary<number[]> {
  return fc.array(fc.nat(max - 1), { maxLength: points, size: "max" });
}
