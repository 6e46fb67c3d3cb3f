import { expect, test, vi } from "vitest";
import { gatesOf, type Toy, toyRoute } from "../../../fixtures/toy-design.ts";
import { delayChain } from "./delay-chain.ts";

const rows = { loss: "rebuilt", fresh: { within: "minute", after: ["put"] } };
const READ = "API->>DB: read rows";
const WRITE = "API->>DB: write rows";

function cached(box: string, ttl: string, onMiss = READ): string {
  return `API->>${box}: read rows\nopt miss\n${onMiss}\nAPI-)${box}: write rows [ttl=${ttl}]\nend`;
}

function batched(period: string, write = "DB: write rows"): string {
  return `API->>Kafka: send\nKafka-)Worker: deliver [ack=after]\nloop every ${period}\nWorker->>${write}\nend`;
}

const TWO_CACHES = cached("Memcached", "40s", cached("Redis", "40s"));
const SNAPSHOT = {
  job: "loop every 40s\nWorker->>DB: read rows\nWorker->>Search: write rows\nend",
  get: "API->>Search: read rows",
};

test.for<[string, Toy, boolean]>([
  ["two caches in a row", { get: TWO_CACHES }, true],
  ["two halves of the limit", { get: cached("Memcached", "30s", cached("Redis", "30s")) }, false],
  ["a negligible timer", { put: batched("2s"), get: cached("Redis", "1m") }, false],
  ["a purged inner cache", { get: TWO_CACHES, put: `${WRITE}\nAPI->>Redis: delete rows` }, false],
  [
    "a purged outer cache",
    { get: TWO_CACHES, put: `${WRITE}\nAPI->>Memcached: delete rows` },
    true,
  ],
  ["a batch and a cache", { put: batched("40s"), get: cached("Redis", "40s") }, true],
  [
    "a batch that purges",
    {
      put: batched("40s", "DB: write rows\nWorker->>Redis: delete rows"),
      get: cached("Redis", "40s"),
    },
    false,
  ],
  ["a snapshot", SNAPSHOT, false],
  ["a batch and a snapshot", { ...SNAPSHOT, put: batched("40s") }, true],
  [
    "a browser and a cache",
    { get: `Client->>API: get [spread=dns, browser=40s]\n${cached("Redis", "40s")}` },
    true,
  ],
  [
    "a browser and a CDN",
    {
      get: `Client->>CDN: read rows [ttl=40s, browser=40s]\nopt miss\nCDN->>API: get [spread=dns]\n${READ}\nend`,
    },
    false,
  ],
  [
    "a batch and the longer of two HTTP caches",
    {
      put: batched("40s"),
      get: `Client->>CDN: read rows [ttl=40s, browser=10s]\nopt miss\nCDN->>API: get [spread=dns]\n${READ}\nend`,
    },
    true,
  ],
])("%s", ([, toy, isLate]) => {
  const found = gatesOf({ rows, ...toy }).map(({ rule }) => rule);
  expect(found).toEqual(isLate ? ["delays-add-up"] : []);
});

test("jobs that feed one another are not tried in every order", () => {
  const rewrite = `loop every 10s\nWorker->>DB: read rows\nWorker->>DB: write rows\nend`;
  const placesTried = (count: number): number => {
    const job = [SNAPSHOT.job, ...Array(count).fill(rewrite)].join("\n```\n\n```\n");
    const [blueprint, reader] = toyRoute({ rows, ...SNAPSHOT, job, put: batched("30s") }, "get");
    expect(blueprint.routes).toHaveLength(count + 3);
    const writersOf = vi.spyOn(blueprint, "writersOf");
    const chain = delayChain(blueprint, reader, "rows", { after: ["put"], limitSeconds: 60 });
    expect(chain).toEqual([{ seconds: 30 }, { seconds: 40 }]);
    return writersOf.mock.calls.length;
  };
  expect(placesTried(6)).toBeLessThanOrEqual(3 * placesTried(2));
});
