import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { CACHED_READ, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const hot = (request: "put" | "get", perSecond: number, more = {}) => {
  const step = request === "put" ? "write rows" : "read rows";
  const hotKey = { story: "One row is busy.", request, step, rate: `${perSecond} / second` };
  return { task: { hotKeys: [{ ...hotKey, ...more }] } };
};
const SALTED = { put: "API->>DB: write rows [route=salted]" };
const viaCdn = (ttl: string) =>
  `Client->>CDN: read rows [ttl=${ttl}]\nopt miss\nCDN->>API: get\nAPI->>DB: read rows\nend`;
const KV = { box: "DB | kv | | 9 | 3" };
const afterRebuild = (read: string) => ({
  ...KV,
  put: "API->>DB: write rows\nAPI->>Memcached: write index",
  get: `API->>Memcached: read index\nopt miss\nAPI->>DB: read rows\nend\n${read}`,
});

// One SQL row takes 200 writes a second, and one key of a key-value store 3,000 reads.
test.each<ToyCase>([
  ["200 writes", hot("put", 200), []],
  [
    "201 writes",
    hot("put", 201),
    [fails("hot-key-writes", { box: "DB", perSecond: 201, limit: 200 })],
  ],
  ["201 salted writes", { ...hot("put", 201), ...SALTED }, []],
  [
    "201 salted writes that need one order",
    { ...hot("put", 201, { isOrdered: true }), ...SALTED },
    [fails("hot-key-writes")],
  ],
  ["4,000 reads behind a CDN", { ...hot("get", 4_000), ...KV, get: viaCdn("1s") }, []],
  [
    "4,000 reads behind a CDN that keeps nothing",
    { ...hot("get", 4_000), ...KV, get: viaCdn("0s") },
    [fails("hot-key-reads", { box: "DB", perSecond: 4_000 })],
  ],
  [
    "4,000 reads, a tenth on another miss",
    { ...hot("get", 4_000), ...afterRebuild(CACHED_READ) },
    [],
  ],
  [
    "40,000 reads, a tenth on another miss",
    { ...hot("get", 40_000), ...afterRebuild(CACHED_READ), box: `${KV.box}\nAPI | service | 99` },
    [fails("hot-key-reads", { box: "DB", perSecond: expect.closeTo(4_000) })],
  ],
  [
    "4,000 uncached reads after another miss",
    { ...hot("get", 4_000), ...afterRebuild("API->>DB: read rows") },
    [fails("hot-key-reads", { perSecond: 4_000 })],
  ],
  ["3,000 reads", { ...hot("get", 3_000), ...KV }, []],
  [
    "3,001 reads",
    { ...hot("get", 3_001), ...KV },
    [fails("hot-key-reads", { box: "DB", limit: 3_000 })],
  ],
  ["3,001 reads behind a cache", { ...hot("get", 3_001), ...KV, get: CACHED_READ }, []],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "hotKey")).toMatchObject(expected);
});

// Nine servers take 45,000 requests. With the puts and the calls, 44,000 gets make 47,250.
test.each([
  [44_000, [fails("overloaded-by-hot-key", { box: "API", share: expect.closeTo(1.05) })]],
  [41_000, []],
])("the servers on the way of %i reads", (perSecond, expected) => {
  const verdict = judgeToy({ ...hot("get", perSecond) });
  expect(findingsIn(verdict, "hotKey")).toMatchObject(expected);
});

test("servers that the peak already overloads are not named again", () => {
  const verdict = judgeToy({ ...hot("get", 50_000), getTask: { rate: "44000 / second" } });
  expect(findingsIn(verdict, "hotKey")).toEqual([]);
});

test("servers that carry the peak, but no viral link", () => {
  const verdict = judgeChanged("url-shortener", { boxes: "| Web servers | service | 6 |" });
  expect(findingsIn(verdict, "hotKey")).toMatchObject([
    fails("overloaded-by-hot-key", { box: "Web servers" }),
  ]);
});

test("a hot key does not reach the database behind a cached digest", () => {
  const join = `Viewer->>Balancer: [browser=0s] get
    Balancer->>API: get
    API->>Digest cache: read digests
    opt miss
      API->>Comments DB: read comments
    end`;
  expect(findingsIn(judgeChanged("live-comments", { requests: { join } }), "hotKey")).toEqual([]);
});

test.each([
  ["key=caller", [fails("hot-key-writes", { data: "stock" })]],
  ["key=caller, route=salted", []],
])("salting holds for every write of its message: [%s]", (attributes, expected) => {
  const checkout = `Shopper->>Gateway: go
    Gateway->>Checkout service: go
    Checkout service->>Catalog DB: read prices
    Checkout service->>Order DB: write stock [guard=state] + write orders [${attributes}]`;
  const verdict = judgeChanged("shopping-cart", { requests: { checkout } });
  expect(findingsIn(verdict, "hotKey")).toMatchObject(expected);
});
