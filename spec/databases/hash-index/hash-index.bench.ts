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
      maxRatio: 6,
      setup: (subject) => overwrite(subject, 2_000),
    },
    {
      id: "recover",
      rule: 13,
      what: "recovering 2,000 records",
      maxRatio: 20,
      setup: (subject) => {
        const directory = newDisk();
        filled(subject, directory, 2_000);
        return () => new subject.HashIndexStore({ directory, maxFileBytes });
      },
    },
  ],
  growth: [
    {
      id: "put-grows",
      rule: 13,
      what: "a put, by number of keys",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.35,
      setup: overwrite,
    },
    {
      id: "get-grows",
      rule: 13,
      what: "a get, by number of keys",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.35,
      setup: (subject, size) => {
        const store = filled(subject, newDisk(), size);
        return inBatches(randomKeys(size), 200, (key) => store.get(key));
      },
    },
  ],
  memory: [
    {
      id: "index-entry",
      rule: 6,
      what: "per key with a value of 1,000 bytes",
      elements: 5_000,
      maxBytes: 400,
      fill: (subject) => filled(subject, newSink(), 5_000, new Uint8Array(1_000)),
    },
  ],
});

function filled(subject: Subject, directory: Stub.Directory, size: number, value = VALUE) {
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
