/** Budgets of `write-ahead-log`. */
import { defineBench, FaultyDisk } from "kata/harness";
import type * as Stub from "../../../katas/databases/write-ahead-log/stub.ts";

type Subject = typeof Stub;
const KEYS = Array.from({ length: 150 }, (_, i) => `user${i}`);

export const bench = defineBench<Subject>("write-ahead-log", {
  workloads: [
    {
      id: "commit",
      rule: 12,
      what: "commits of three small writes",
      maxRatio: 30,
      setup: (subject) => commitBeside(subject, 1_000),
    },
  ],
  growth: [
    {
      id: "commit-grows",
      rule: 12,
      what: "a commit, by number of keys",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.4,
      setup: commitBeside,
    },
    {
      id: "recovery-grows",
      rule: 12,
      what: "recovery, by number of commits",
      sizes: [50, 500, 5_000],
      maxExcess: 0.4,
      setup: ({ WalStore }, size) => {
        const file = new FaultyDisk().file("log");
        const store = new WalStore(file);
        for (let i = 0; i < size; i += 1) commit(store, [`user${i}`]);
        return () => new WalStore(file);
      },
    },
  ],
});

function commit(store: Stub.WalStore, keys: readonly string[]): void {
  const tx = store.begin();
  for (const key of keys) tx.set(key, "twelve bytes");
  tx.commit();
}

function commitBeside({ WalStore }: Subject, size: number): () => void {
  const store = new WalStore(new FaultyDisk({ discardsBytes: true }).file("log"));
  commit(
    store,
    Array.from({ length: size }, (_, i) => `user${i}`),
  );
  return () => {
    for (let i = 0; i < KEYS.length; i += 3) commit(store, KEYS.slice(i, i + 3));
  };
}
