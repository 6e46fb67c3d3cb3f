/** Budgets of `url-shortener`. */
import { defineBench, inBatches, zipfIndexes } from "kata/harness";
import { SeededRandom, VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/url-shortener/stub.ts";
import { MemoryStore } from "./memory-store.ts";

type Subject = typeof Stub;
const PAGE = "https://example.com/articles/2024/how-to-shorten-a-url?ref=home";

export const bench = defineBench<Subject>("url-shortener", {
  workloads: [
    {
      id: "redirects",
      rule: 12,
      what: "2,000 redirects over 20,000 links, a few of them hot; cacheSize 1,000",
      maxRatio: 30,
      setup: (subject) => {
        const { links, keys } = filled(subject, { size: 20_000, cacheSize: 1_000 });
        const visits = zipfIndexes(40_000, keys.length).map((i) => keys[i]!);
        return inBatches(visits, 2_000, (key) => links.getUrl(key));
      },
    },
  ],
  growth: [
    {
      id: "hits-grow",
      rule: 12,
      what: "a hit, and a link from creation to deletion, by number of cached links",
      sizes: [1_000, 6_000, 36_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        const { links, keys } = filled(subject, { size, cacheSize: size });
        for (const key of keys) links.getUrl(key);
        const random = new SeededRandom(1);
        const visits = Array.from({ length: 20_000 }, () => keys[random.below(1_000)]!);
        return inBatches([...visits.entries()], 200, ([i, key]) => {
          const alias = `alias-${i}`;
          links.getUrl(key);
          links.createUrl("ann-1", PAGE, { alias });
          links.clicks("ann-1", alias);
          links.deleteUrl("ann-1", alias);
        });
      },
    },
  ],
  memory: [
    {
      id: "link-churn",
      rule: 12,
      what: "each of 30,000 links that were followed, then deleted or expired",
      elements: 30_000,
      // A count that is kept for a third of them takes over 20 bytes for each.
      maxBytes: 10,
      fill: (subject) => {
        const { links, clock } = filled(subject, { size: 0, cacheSize: 100 });
        for (let i = 0; i < 30_000; i += 1) {
          const alias = `alias-${i}`;
          links.createUrl("ann-1", PAGE, { alias, expiresAtMs: i + 1 });
          links.getUrl(alias);
          if (i % 3 === 0) links.deleteUrl("ann-1", alias);
          clock.advance(1);
          if (i % 3 === 1) links.getUrl(alias);
          if (i % 3 === 2) links.cleanup(10);
        }
        return links;
      },
    },
  ],
});

/** A shortener whose store already holds `size` links. */
function filled(
  { UrlShortener }: Subject,
  { size, cacheSize }: { size: number; cacheSize: number },
): { links: Stub.UrlShortener; keys: string[]; clock: VirtualClock } {
  const keys = Array.from({ length: size }, (_, i) => `key-${i}`);
  const store = new MemoryStore(
    keys.map((key) => ({ key, url: PAGE, owner: "ann", expiresAtMs: 1e9 })),
  );
  const clock = new VirtualClock();
  const apiKeys = { "ann-1": "ann" };
  const links = new UrlShortener({ clock, store, nextKey: () => "unused", apiKeys, cacheSize });
  return { links, keys, clock };
}
