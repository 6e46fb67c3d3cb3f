import { expect, test } from "vitest";
import { asksFor, fails } from "../../../fixtures/findings.ts";
import { CACHED_READ, gatesOf, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const get = "API->>Redis: read rows\nopt miss\nAPI->>DB: read rows\nend";
const unbacked = "API->>Redis: read pages\nopt miss\nAPI->>API: []\nend\nAPI->>DB: read rows";

test.each<ToyCase>([
  ["a cache before its database is taken to be filled", { get }, []],
  ["also without a block", { get: "API->>Redis: read rows\nAPI->>DB: read rows" }, []],
  ["also if it holds answers", { get: get.replace("read rows", "read pages") }, []],
  ["a miss fills it", { get: CACHED_READ }, []],
  [
    "an implied fill has no lifetime",
    { get, rows: { fresh: { within: "minute", after: ["put"] } } },
    [asksFor("ttl")],
  ],
  [
    "nothing is behind it",
    { get: "API->>Redis: read rows" },
    [fails("miss-without-fallback", { box: "Redis" })],
  ],
  [
    "a miss fetches nothing",
    { get: unbacked },
    [fails("cache-not-filled", { data: "pages", box: "Redis" })],
  ],
])("%s", (_, toy, expected) => {
  expect(gatesOf(toy)).toMatchObject(expected);
});

test("an implied fill is shown, and loads the cache", () => {
  const ratesIn = () =>
    ["Redis", "DB"].map((box) =>
      Math.round(judgeToy({ get }).boxes.find(({ name }) => name === box)!.requestsPerSecond!),
    );
  // 1,000 reads, of which 100 miss, and 1,000 writes to the database.
  expect(ratesIn()).toEqual([1_100, 1_100]);
  expect(judgeToy({ get }).paths[1]!.steps[1]!.text).toContain("taken to be filled");
});
