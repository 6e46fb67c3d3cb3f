/** Worked cases of `mvcc-store`, for what its generators cannot reach. */
import { equal, throws, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/transactions/mvcc-store/stub.ts";

export function sizeCases({ MvccStore }: Pick<typeof Stub, "MvccStore">): WorkedCases {
  return {
    "1,100 transactions each see their own version of x, through a vacuum": () => {
      const store = new MvccStore<number>();
      const readers = Array.from(upTo(1_100), (i) => {
        const writer = store.begin();
        writer.set("x", i);
        writer.commit();
        return store.begin();
      });
      equal(store.vacuum(), 0, "vacuum()");
      for (const i of upTo(1_100)) equal(readers[i]!.get("x"), i, `x in snapshot ${i}`);
    },
  };
}

export function vacuumCases({ MvccStore }: Pick<typeof Stub, "MvccStore">): WorkedCases {
  return {
    "12,000 keys are set, deleted and vacuumed while an older transaction writes the first": () => {
      const store = new MvccStore<number>();
      const [old, writer] = [store.begin(), store.begin()];
      old.set("k0", -1);
      for (const i of upTo(12_000)) writer.set(`k${i}`, i);
      writer.commit();
      const eraser = store.begin();
      equal(eraser.scan().length, 12_000, "the length of a scan before the deletes");
      for (const i of upTo(12_000)) eraser.delete(`k${i}`);
      eraser.commit();
      store.vacuum();
      equal(store.versionCount(), 0, "versionCount() after the vacuum");
      throws(() => old.commit(), "WriteConflictError", "the older transaction's commit()");
    },
  };
}
