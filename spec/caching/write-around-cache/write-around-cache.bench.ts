/** Budgets of `write-around-cache`: the load on the store, and what idle keys leave behind. */
import { defineBench } from "kata/harness";
import type * as Stub from "../../../katas/caching/write-around-cache/stub.ts";
import { countReads, fillWithIdleKeys, IDLE_KEYS } from "../store-backed/workloads.ts";

export const bench = defineBench<typeof Stub>("write-around-cache", {
  counts: [
    {
      id: "store-reads",
      rule: 2,
      what: "store reads for 2,000 skewed requests, each a set or five gets at once",
      maxRatio: 1.5,
      run: async ({ WriteAroundCache }, counter) => countReads(WriteAroundCache, counter),
    },
  ],
  memory: [
    {
      id: "idle-keys",
      rule: 9,
      what: "per key that was read and written, with or without success, at capacity 100",
      elements: IDLE_KEYS,
      // A map entry that is kept for either half of the keys adds over 30 bytes per key.
      maxBytes: 12,
      fill: async ({ WriteAroundCache }) => fillWithIdleKeys(WriteAroundCache),
    },
  ],
});
