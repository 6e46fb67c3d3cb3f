/** Budgets of `hash-index`. */
import { defineBench, FaultyDisk, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/databases/hash-index/stub.ts";
import { newDisk } from "./stores.ts";

type Subject = typeof Stub;
const VALUE = new Uint8Array(20).fill(7);
const maxFileBytes = 65_536;
const newSink = (): FaultyDisk => new FaultyDisk({ discardsBytes: true });

export const bench = defineBench<Subject>("hash-index", {
  workloads: [
    {
      id: "put",
      rule: 13,
      what: "puts of 20 bytes",
      maxRatio: 30,
      setup: (subject) => overwrite(subject, 2_000),
    },
  ],
  growth: [
    {
      id: "put-grows",
      rule: 13,
      what: "a delete and a put, by number of keys",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const store = filled(subject, newSink(), size);
        return inBatches(randomKeys(size), 100, (key) => {
          store.delete(key);
          store.put(key, VALUE);
        });
      },
    },
    {
      id: "get-grows",
      rule: 13,
      what: "a get, by number of keys",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const store = filled(subject, newDisk(), size);
        return inBatches(randomKeys(size), 200, (key) => store.get(key));
      },
    },
    {
      id: "recovery-grows",
      rule: 13,
      what: "recovery, by number of records",
      sizes: [50, 500, 5_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const directory = newDisk();
        filled(subject, directory, size);
        return () => new subject.HashIndexStore({ directory, maxFileBytes });
      },
    },
  ],
  memory: [
    {
      id: "index-entry",
      rule: 6,
      what: "per key with a value of 1,000 bytes",
      elements: 5_000,
      // Well below the size of a value, which must stay on disk.
      maxBytes: 650,
      fill: (subject) => filled(subject, newSink(), 5_000, new Uint8Array(1_000)),
    },
  ],
});

function filled(
  subject: Subject,
  directory: Stub.Directory,
  size: number,
  value = VALUE,
): Stub.HashIndexStore {
  const store = new subject.HashIndexStore({ directory, maxFileBytes });
  for (let i = 0; i < size; i += 1) store.put(`user-${i}`, value.slice());
  return store;
}

function overwrite(subject: Subject, size: number): () => void {
  const store = filled(subject, newSink(), size);
  return inBatches(randomKeys(size), 200, (key) => store.put(key, VALUE));
}

function randomKeys(size: number): string[] {
  const random = new SeededRandom(1);
  return Array.from({ length: 2_000 }, () => `user-${random.below(size)}`);
}
