import fc from "fast-check";
import type { Fault, FaultKind } from "../../kit/sim/scenario.ts";

const MAX_IN_A_ROW = 12;

/**
 * Several messages in a row on one link arrive late, or again later, when their receiver has moved
 * on. A single such fault rarely hits the one reply that matters.
 * @param faults draws one fault of a kind
 */
export function staleMessages(
  kinds: readonly FaultKind[],
  faults: (kind: FaultKind) => fc.Arbitrary<Fault>,
): fc.Arbitrary<Fault[]> {
  const firsts = kinds.filter((kind) => kind === "dup" || kind === "delay").map(faults);
  if (firsts.length === 0) return fc.constant([]);
  const row = fc
    .tuple(fc.oneof(...firsts), fc.integer({ min: 1, max: MAX_IN_A_ROW }))
    .map(([first, length]) =>
      Array.from({ length }, (_, i) => ("nth" in first ? { ...first, nth: first.nth + i } : first)),
    );
  return fc.array(row, { maxLength: 3 }).map((rows) => rows.flat());
}
