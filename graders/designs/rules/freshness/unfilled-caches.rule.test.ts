import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { CACHED_READ, gatesOf, type ToyCase } from "../../../fixtures/toy-design.ts";
import { judge, SHEET } from "../../../fixtures/whole-shortener.ts";

const get = "API->>Redis: read rows\nopt miss\nAPI->>DB: read rows\nend";
const UNFILLED = [fails("cache-not-filled", { data: "rows", box: "Redis" })];

test.each<ToyCase>([
  ["no step writes to the cache", { get }, UNFILLED],
  [
    "a step only deletes from it",
    { get, put: "API->>DB: write rows\nAPI->>Redis: delete rows" },
    UNFILLED,
  ],
  ["a miss fills it", { get: CACHED_READ }, []],
  ["the writer fills it", { get, put: "API->>DB: write rows\nAPI->>Redis: write rows" }, []],
  [
    "a CDN fills itself",
    { get: "Client->>CDN: read rows\nCDN->>API: get\nAPI->>DB: read rows" },
    [],
  ],
  ["in the first edition, every cache fills itself", { get, edition: 1 }, []],
])("%s", (_, toy, expected) => {
  expect(gatesOf(toy)).toMatchObject(expected);
});

test("a shortener whose cache nothing fills", () => {
  const redirect = `Visitor->>Load balancer: get
    Load balancer->>Web servers: redirect
    Web servers->>Redis: read links [ttl=1m]
    opt miss
      Web servers->>URL store: read links
    end
    Web servers-->>Visitor: [ttl=0s] 302
    loop every 10s
      Web servers->>Clicks DB: write clicks
    end`;
  const verdict = judgeChanged("url-shortener", { requests: { redirect } });
  expect(findingsIn(verdict, "request.redirect")).toMatchObject([
    fails("cache-not-filled", { data: "links" }),
  ]);
});

test("a cache that nothing fills sends every read to the store", () => {
  const rateOf = (sheet: string) =>
    judge(sheet).boxes.find(({ name }) => name === "MySQL")!.requestsPerSecond!;
  // Nine in ten of 11,574 redirects a second no longer hit.
  expect(rateOf(SHEET.replace("Web-)Redis: write links\n", "")) - rateOf(SHEET)).toBeCloseTo(
    0.9 * 11_574,
    -1,
  );
});
