/** Disks to fill, and how good a plan for them can be. */
import fc from "fast-check";
import { equal, stringify, within } from "kata/harness";
import type * as Stub from "../../../katas/caching/cache-admission/stub.ts";

interface Disk {
  capacityGb: number;
  titles: Stub.Title[];
}
type Row = [sizeGb: number, hits: number];

export const diskOf = (capacityGb: number, rows: Row[]): Disk => ({
  capacityGb,
  titles: rows.map(([sizeGb, hits], i) => ({ id: `t${i}`, sizeGb, hits })),
});
const times = (length: number, row: Row): Row[] => Array.from({ length }, () => row);
export const disks: fc.Arbitrary<Disk> = fc
  .tuple(
    fc.nat(20),
    fc.array(fc.tuple(fc.integer({ min: 1, max: 12 }), fc.nat(30)), { maxLength: 9 }),
  )
  .map(([capacityGb, rows]) => diskOf(capacityGb, rows));

/** Each defeats a simpler order: by hits, by size, by a rounded ratio, or by the ratio alone. */
export const traps: fc.Arbitrary<Disk>[] = [
  diskOf(4, [[4, 10], ...times(4, [1, 9])]),
  diskOf(8, [...times(8, [1, 1]), ...times(4, [2, 9])]),
  diskOf(40, [...times(4, [10, 1]), ...times(4, [10, 4]), ...times(4, [10, 1])]),
  diskOf(100, [
    [1, 2],
    [100, 100],
    [101, 999],
  ]),
  diskOf(4, [[5, 99], ...times(4, [1, 9])]),
  diskOf(2, [
    [2, 2 ** 40 - 1],
    [2, 2 ** 40],
    [1, 5],
  ]),
  // Several titles each beat the greedy plan alone, and the best comes first, between or last.
  ...[
    [100, 3, 4],
    [3, 100, 4],
    [3, 4, 100],
  ].map((films) => diskOf(100, [[1, 2], ...films.map((hits): Row => [100, hits])])),
  // The greedy plan goes on after it has left out the best title.
  diskOf(100, [
    [1, 2],
    [100, 100],
    [2, 1],
    [99, 3],
  ]),
].map((disk) => fc.constant(disk));

/** Tries every subset that fits. */
export function bestHits({ titles: [first, ...titles], capacityGb }: Disk): number {
  if (!first) return 0;
  const taken =
    first.sizeGb > capacityGb
      ? 0
      : first.hits + bestHits({ titles, capacityGb: capacityGb - first.sizeGb });
  return Math.max(taken, bestHits({ titles, capacityGb }));
}

/** Checks rule 6, and then that the plan has enough hits. */
export function judge(
  fill: typeof Stub.planFill,
  { titles, capacityGb }: Disk,
  minHits: number,
  maxHits: number,
): void {
  const ids = fill(
    titles.map((title) => ({ ...title })),
    capacityGb,
  );
  const chosen = new Set(ids);
  const plan = titles.filter(({ id }) => chosen.has(id));
  const total = (field: "sizeGb" | "hits"): number =>
    plan.reduce((sum, title) => sum + title[field], 0);
  const name = `${stringify(ids)} from ${fill.name}`;
  equal(plan.length, ids.length, `different, known titles in ${name}`);
  within(total("sizeGb"), 0, capacityGb, `the gigabytes of ${name}`);
  if (minHits === maxHits) equal(total("hits"), maxHits, `the hits of ${name}`);
  else within(total("hits"), minHits, maxHits, `the hits of ${name}`);
}
