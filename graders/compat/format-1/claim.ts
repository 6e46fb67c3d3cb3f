import type { Hit } from "../../designs/review/points/keyword-verdict.ts";
import type { Item } from "../../designs/text/item.ts";

/** How well an item covers an expected point, and the words that show it. */
export interface Claim {
  readonly credit: number;
  readonly evidence: readonly string[];
  readonly note?: "negated" | "list" | "copied" | "half";
}

/** A point that a text is expected to make. */
export interface Expected {
  readonly id: string;
  readonly say: string;
  readonly weight: number;
  claimOf(item: Item): Claim | undefined;
}

const MAX_POINTS_PER_ITEM = 2;

/**
 * Assigns each expected point its best item. An item counts for at most two points, so that a
 * sentence containing every keyword does not answer everything.
 */
export function assignItems(items: readonly Item[], expected: readonly Expected[]): Hit[] {
  const offers = expected
    .flatMap((point) =>
      items.flatMap((item) => {
        const claim = point.claimOf(item);
        return claim === undefined ? [] : [{ point, item, claim }];
      }),
    )
    .toSorted((a, b) => b.claim.credit - a.claim.credit);
  const uses = new Map<Item, number>();
  const taken = new Map<Expected, (typeof offers)[number]>();
  for (const offer of offers) {
    const used = uses.get(offer.item) ?? 0;
    if (taken.has(offer.point) || (offer.claim.credit > 0 && used >= MAX_POINTS_PER_ITEM)) continue;
    taken.set(offer.point, offer);
    if (offer.claim.credit > 0) uses.set(offer.item, used + 1);
  }
  return expected.map((point) => {
    const { id, say, weight } = point;
    const offer = taken.get(point);
    if (offer === undefined) return { id, say, weight, credit: 0, evidence: [] };
    const { claim, item } = offer;
    return { id, say, weight, ...claim, line: item.line };
  });
}

/** Points for a list of hits, out of `max`. */
export function hitPoints(hits: readonly Hit[], max: number): number {
  const total = hits.reduce((sum, { weight }) => sum + weight, 0);
  const earned = hits.reduce((sum, { weight, credit }) => sum + weight * credit, 0);
  return total === 0 ? 0 : (max * earned) / total;
}
