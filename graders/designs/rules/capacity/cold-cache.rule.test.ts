import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { costsPoints, findingsIn } from "../../../fixtures/findings.ts";
import { CACHED_READ, judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const cached = (gets: number) => ({
  box: "API | service | 99\nRedis | cache | | 4 | 2",
  getTask: { rate: `${gets} / second` },
  get: CACHED_READ,
});

const overloadedAt = (share: number) => [
  costsPoints("overloaded-without-cache", {
    box: "DB",
    cache: "Redis",
    share: expect.closeTo(share),
  }),
];

// DB's three replicas take 90,000 reads a second, and the puts use 10% of each.
// Redis has half of its 90% hits back, so 55% of the gets reach DB.
test.each<ToyCase>([
  ["a store at 10% + 82,500 ÷ 90,000", cached(150_000), overloadedAt(1.017)],
  ["a store at 10% + 79,750 ÷ 90,000", cached(145_000), []],
  ["the load is the average, and not the peak", { ...cached(145_000), task: { peak: 2 } }, []],
  [
    "a store that the peak already overloads",
    { ...cached(180_000), putTask: { rate: "11000 / second" } },
    [],
  ],
])("%s", (_, toy, expected) => {
  expect(findingsIn(judgeToy(toy), "coldCache")).toMatchObject(expected);
});

test("a design without a cache has no such check", () => {
  expect(judgeToy({}).checks.map(({ id }) => id)).not.toContain("coldCache");
});

test("an empty cache is filled no faster than the provider answers", () => {
  const verdict = judgeChanged("distributed-cache", {
    boxes: "| Cache | cache | | 10 | 12 | key |",
  });
  expect(findingsIn(verdict, "coldCache")).toEqual([]);
});

// Of 1,000 gets at the peak, 100 miss. After a restart, 550 of every 1,000 do.
test.each([
  [200, true],
  [600, false],
])("a quota of %d behind the cache is listed as not checked: %s", (quota, isListed) => {
  const { checks, notChecked } = judgeToy({
    box: "Redis | cache | | 3 | 2",
    task: { provider: { latency: "ms", maxRate: `${quota} / second` } },
    get: "API->>DB: read rows\nAPI->>Redis: read answers\nopt miss\nAPI->>Bank: call\nend",
  });
  const { faults, unknown } = checks.find(({ id }) => id === "coldCache")!;
  expect([faults, unknown !== undefined]).toEqual([[], isListed]);
  expect(notChecked.some(({ rule }) => rule === "restart-quota-not-checked")).toBe(isListed);
});
