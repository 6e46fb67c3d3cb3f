/** Worked cases of `staged-kv-store`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/databases/staged-kv-store/stub.ts";

export function depthCases({ StagedStore }: Pick<typeof Stub, "StagedStore">): WorkedCases {
  return {
    "1,100 nested transactions set a key each; all commit but the outermost, which is rolled back":
      () => {
        const store = new StagedStore();
        for (const i of upTo(1_100)) {
          store.begin();
          store.set(`k${i}`, "x");
        }
        for (const _ of upTo(1_099)) equal(store.commit(), true, "commit()");
        equal(store.size(), 1_100, "size() before the rollback");
        store.rollback();
        equal(store.size(), 0, "size() after it");
      },
    "an inner transaction sets 130,000 keys to one value, and commits": () => {
      const store = new StagedStore();
      store.begin();
      store.begin();
      for (const i of upTo(130_000)) store.set(`${1e5 + i}`, "x");
      store.commit();
      equal(store.count("x"), 130_000, "the count of their value");
      equal(store.scan("").length, 130_000, "keys in a scan");
    },
    "a transaction sets one key 130,000 times, and commits": () => {
      const store = new StagedStore();
      store.begin();
      for (const i of upTo(130_000)) store.set("a", i === 129_999 ? "last" : "x");
      equal(store.commit(), true, "commit()");
      equal(store.get("a"), "last", 'get("a")');
    },
  };
}

export function expiryCases({ StagedStore }: Pick<typeof Stub, "StagedStore">): WorkedCases {
  return {
    "12,000 keys expire at once": () => {
      const clock = new VirtualClock(0);
      const store = new StagedStore(clock);
      for (const i of upTo(12_000)) store.setFor(`${1e5 + i}`, "x", 5);
      equal(store.scan("").length, 12_000, "keys in a scan before");
      clock.advance(5);
      equal(store.size(), 0, "size() afterward");
      equal(store.count("x"), 0, "the count of their value");
    },
  };
}

export function historyCases({ StagedStore }: Pick<typeof Stub, "StagedStore">): WorkedCases {
  return {
    '"a" is set to the time and saved in a snapshot, each ms for 1,100 ms; the first is restored 1,100 times':
      () => {
        const clock = new VirtualClock(0);
        const store = new StagedStore(clock);
        const ids: string[] = [];
        for (const i of upTo(1_100)) {
          store.set("a", `${i}`);
          ids.push(store.snapshot());
          clock.advance(1);
        }
        for (const _ of upTo(1_100)) equal(store.restore(ids[0]!), true, "restore");
        equal(store.get("a"), "0", 'get("a")');
        equal(store.getAt("a", 1), "1", 'getAt("a", 1)');
      },
  };
}
