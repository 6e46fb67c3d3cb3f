/** Worked cases of `data-migration`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/data-migration/stub.ts";
import { effectOn, oldTable, type Rows, storeOn } from "./stores.ts";

const OUTAGE = new Error("the store is down");

function storeOf(rows: Rows, isDown = (): boolean => false): Stub.Store {
  return storeOn(async (...args) => {
    if (isDown()) throw OUTAGE;
    return effectOn(rows)(...args);
  });
}

export function sizeCases({ Migrator }: Pick<typeof Stub, "Migrator">): WorkedCases {
  return {
    '1,200 rows with keys such as "Z0", "a1" and "2" are copied, with a batch of 1,100 and of 49':
      async () => {
        for (const batch of [1_100, 49]) {
          const from: Rows = new Map(
            Array.from({ length: 1_200 }, (_, i) => [`${"Za"[i % 3] ?? ""}${i}`, "old"]),
          );
          const to: Rows = new Map();
          await new Migrator({ from: storeOf(from), to: storeOf(to), batch }).backfill();
          equal(to.size, 1_200, `rows in the new store, with a batch of ${batch}`);
        }
      },
    'after a backfill, the new store misses the delete of "a" and 1,100 sets; then a second backfill runs':
      async () => {
        const to: Rows = new Map();
        let isDown = false;
        const migrator = new Migrator({
          from: storeOf(oldTable(1)),
          to: storeOf(to, () => isDown),
          batch: 500,
        });
        await migrator.backfill();
        isDown = true;
        await migrator.delete("a");
        for (const i of upTo(1_100)) await migrator.set(`k${i}`, "1");
        isDown = false;
        await migrator.backfill();
        equal(to.get("a"), undefined, '"a" in the new store');
        equal(to.size, 1_100, "rows in the new store");
      },
  };
}
