/** Worked cases of `materialized-view`, for what random inputs do not reach. */
import { equal, onShortStack, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/materialized-view/stub.ts";

export function sizeCases({ SalesByRegion }: Pick<typeof Stub, "SalesByRegion">): WorkedCases {
  return {
    "12,000 sales of 1 to 12,000 arrive in order, the first 1,100 before their store; then both extremes are deleted":
      () => {
        const view = new SalesByRegion();
        for (const i of upTo(12_000)) {
          if (i === 1_100)
            view.apply({ lsn: view.lsn + 1, op: "putStore", row: { id: "oslo", region: "south" } });
          view.apply({
            lsn: view.lsn + 1,
            op: "putSale",
            row: { id: `s${i + 1}`, store: "oslo", amount: i + 1 },
          });
        }
        view.apply({ lsn: 12_002, op: "deleteSale", id: "s1" });
        view.apply({ lsn: 12_003, op: "deleteSale", id: "s12000" });
        equal(
          view.apply({ lsn: 1, op: "putSale", row: { id: "s1", store: "oslo", amount: 1 } }),
          false,
          "a replay of change 1",
        );
        equal(
          view.rows(),
          [{ region: "south", count: 11_998, sum: 5_999 * 12_001, min: 2, max: 11_999 }],
          "rows()",
        );
      },
    "6,000 sales arrive in ascending order on a quarter of the stack, which is like 24,000 on all of it":
      () => {
        const view = new SalesByRegion();
        view.apply({ lsn: 1, op: "putStore", row: { id: "oslo", region: "north" } });
        onShortStack(() => {
          // Not `upTo`, which would give up on an unbalanced tree before it overflows.
          for (let i = 1; i <= 6_000; i += 1)
            view.apply({
              lsn: i + 1,
              op: "putSale",
              row: { id: `s${i}`, store: "oslo", amount: i },
            });
          equal(view.get("north")?.max, 6_000, "the highest sale");
        });
      },
    "1,100 stores have a sale and a region each, and then all move north": () => {
      const view = new SalesByRegion();
      for (const i of upTo(1_100)) {
        view.apply({ lsn: 2 * i + 1, op: "putStore", row: { id: `t${i}`, region: `r${i}` } });
        view.apply({
          lsn: 2 * i + 2,
          op: "putSale",
          row: { id: `s${i}`, store: `t${i}`, amount: 1 },
        });
      }
      equal(view.rows().length, 1_100, "regions before the moves");
      for (const i of upTo(1_100))
        view.apply({ lsn: 2_201 + i, op: "putStore", row: { id: `t${i}`, region: "north" } });
      equal(view.get("north")?.count, 1_100, "sales in the north");
    },
  };
}
