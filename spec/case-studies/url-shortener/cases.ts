/** Worked cases for `url-shortener`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/url-shortener/stub.ts";
import { MemoryStore } from "./memory-store.ts";

export function crowdCases({ UrlShortener }: Pick<typeof Stub, "UrlShortener">): WorkedCases {
  return {
    "12,000 links fit the cache and are followed, the first 1,100 more times; then all expire":
      () => {
        const [clock, store] = [new VirtualClock(), new MemoryStore()];
        let keys = 0;
        const links = new UrlShortener({
          clock,
          store,
          nextKey: () => `key${keys++}`,
          apiKeys: { k: "ann" },
          cacheSize: 12_000,
        });
        for (const i of upTo(12_000)) {
          links.createUrl("k", "https://a.com", { expiresAtMs: 5 });
          links.getUrl(`key${i}`);
        }
        store.reads = 0;
        for (const _ of upTo(1_100)) links.getUrl("key0");
        equal(store.reads, 0, "store reads for the cached link");
        equal(links.clicks("k", "key0"), { ok: true, value: 1_101 }, "its clicks");
        clock.set(5);
        equal(links.cleanup(1e6), 12_000, "cleanup(1000000)");
        equal(store.records.length, 0, "records left");
      },
  };
}
