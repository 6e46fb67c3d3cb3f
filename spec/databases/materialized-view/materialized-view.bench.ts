/** Budgets of `materialized-view`. A read follows every change, so recomputing lazily does not help. */
import { defineBench } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/databases/materialized-view/stub.ts";

type Subject = typeof Stub;
const named = (prefix: string, length: number): string[] =>
  Array.from({ length }, (_, i) => `${prefix}-${i}`);

export const bench = defineBench<Subject>("materialized-view", {
  workloads: [
    {
      id: "stream",
      rule: 8,
      what: "100 changed sales, each with a read, among 10,000 in 200 stores",
      maxRatio: 30,
      setup: (subject) => {
        const { view, sell, sales, stores, regions } = filled(subject, 10_000, 200, 20);
        const random = new SeededRandom(1);
        return () => {
          for (let i = 0; i < 100; i += 1) {
            sell(sales[random.below(10_000)]!, stores[random.below(200)]!, random.below(1e6));
            view.get(regions[i % 20]!);
          }
        };
      },
    },
  ],
  growth: [
    {
      id: "extreme-grows",
      rule: 8,
      what: "replacing the lowest and the highest sale of a store, by its sales",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.5,
      setup: (subject, size) => {
        const { view, sell, sales, stores, regions } = filled(subject, size, 1, 1);
        const random = new SeededRandom(1);
        return () => {
          for (let i = 0; i < 20; i += 1) {
            const id = sales[random.below(size)]!;
            for (const amount of [i % 2 ? 1e9 : -1e9, random.below(1e6)]) {
              sell(id, stores[0]!, amount);
              view.get(regions[0]!);
            }
          }
        };
      },
    },
    {
      id: "move-grows",
      rule: 8,
      what: "moving a store with 5 sales, by all sales",
      // With fewer sales, looking at them all costs less than the move itself.
      sizes: [1_000, 6_000, 40_000],
      maxExcess: 0.5,
      setup: (subject, size) => {
        const { view, place, stores, regions } = filled(subject, size, size / 5, size / 20);
        const random = new SeededRandom(1);
        return () => {
          for (let i = 0; i < 20; i += 1) {
            const region = regions[random.below(regions.length)]!;
            place(stores[random.below(stores.length)]!, region);
            view.get(region);
          }
        };
      },
    },
  ],
  memory: [
    {
      id: "history",
      rule: 9,
      what: "a sale that was put twice and deleted, with its store and region",
      elements: 20_000,
      maxBytes: 15,
      fill: (subject) => {
        const { view, sell, place } = filled(subject, 10, 1, 1);
        sell("lowest", "store-0", -1e9);
        sell("highest", "store-0", 1e9);
        for (let i = 0; i < 20_000; i += 1) {
          const id = `gone-${i}`;
          place(id, id);
          sell(id, "store-0", i);
          sell(id, id, i);
          view.apply({ lsn: view.lsn + 1, op: i % 2 ? "deleteSale" : "deleteStore", id });
          view.apply({ lsn: view.lsn + 1, op: i % 2 ? "deleteStore" : "deleteSale", id });
          view.get("region-0");
        }
        return view;
      },
    },
  ],
});

function filled(
  { SalesByRegion }: Subject,
  saleCount: number,
  storeCount: number,
  regionCount: number,
) {
  const [view, random] = [new SalesByRegion(), new SeededRandom(7)];
  const [sales, stores, regions] = [
    named("sale", saleCount),
    named("store", storeCount),
    named("region", regionCount),
  ];
  const sell = (id: string, store: string, amount: number): boolean =>
    view.apply({ lsn: view.lsn + 1, op: "putSale", row: { id, store, amount } });
  const place = (id: string, region: string): boolean =>
    view.apply({ lsn: view.lsn + 1, op: "putStore", row: { id, region } });
  for (const [i, id] of stores.entries()) place(id, regions[i % regionCount]!);
  for (const [i, id] of sales.entries()) sell(id, stores[i % storeCount]!, random.below(1e6));
  return { view, sell, place, sales, stores, regions };
}
