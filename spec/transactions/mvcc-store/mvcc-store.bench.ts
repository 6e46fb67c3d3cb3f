/** Budgets of `mvcc-store`. */
import { defineBench, inBatches } from "kata/harness";
import type * as Stub from "../../../katas/transactions/mvcc-store/stub.ts";

type Subject = typeof Stub;
const KEYS = Array.from({ length: 100 }, (_, i) => `key-${i}`);

export const bench = defineBench<Subject>("mvcc-store", {
  workloads: [
    {
      id: "reads",
      rule: 11,
      what: "transactions of 100 gets among 5,000 keys",
      maxRatio: 30,
      setup: (subject) => {
        const store = filled(subject, 5_000);
        return inBatches(KEYS, 10, () => {
          const tx = store.begin();
          for (const key of KEYS) tx.get(key);
          tx.commit();
        });
      },
    },
  ],
  growth: [
    {
      id: "data-grows",
      rule: 11,
      what: "a transaction that updates one key, by number of keys",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.45,
      setup: (subject, size) => {
        const store = filled(subject, size);
        return inBatches(KEYS, 50, (key) => commit(store, (tx) => tx.set(key, tx.get(key)! + 1)));
      },
    },
    {
      id: "chain-grows",
      rule: 11,
      what: "a get in an old snapshot, by number of versions",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: ({ MvccStore }, size) => {
        const store = new MvccStore<number>();
        let reader = store.begin();
        for (let i = 0; i < size; i += 1) {
          commit(store, (tx) => tx.set("x", i));
          if (i === size / 2) reader = store.begin();
        }
        return () => {
          for (let i = 0; i < 1_000; i += 1) reader.get("x");
        };
      },
    },
  ],
  memory: [
    {
      id: "deleted-keys",
      rule: 11,
      what: "per deleted key, after a vacuum",
      elements: 10_000,
      // A key that is kept takes over 60 bytes.
      maxBytes: 30,
      fill: (subject) => {
        const store = filled(subject, 10_000);
        commit(store, (tx) => {
          for (let i = 0; i < 10_000; i += 1) tx.delete(`key-${i}`);
        });
        store.vacuum();
        return store;
      },
    },
  ],
});

function commit(store: Stub.MvccStore<number>, work: (tx: Stub.Tx<number>) => void): void {
  const tx = store.begin();
  work(tx);
  tx.commit();
}

function filled({ MvccStore }: Subject, size: number): Stub.MvccStore<number> {
  const store = new MvccStore<number>();
  commit(store, (tx) => {
    for (let i = 0; i < size; i += 1) tx.set(`key-${i}`, i);
  });
  return store;
}
