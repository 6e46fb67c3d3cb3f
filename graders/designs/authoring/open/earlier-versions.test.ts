import { expect, test } from "vitest";
import { atVersion } from "../../../worksheets/worksheet-versions.ts";
import { scaffoldSystem } from "../../../fixtures/scaffold-system.ts";
import { loadSystem } from "./load-system.ts";

test("each version has its own differences, and those of the versions after it", () => {
  const system = scaffoldSystem({
    version: 4,
    earlier: {
      1: { "design.peak": 5, "operations.searchNotes": null },
      3: { "assumptions.dau.value": "1M", "design.peak": 4 },
    },
  });
  const facts = [1, 2, 3, 4].map((version) => {
    const { assumptions, design, operations } = atVersion(system, version);
    return [assumptions["dau"]?.value, design?.peak, operations.length];
  });
  expect(facts).toEqual([
    ["1M", "5", 2],
    ["1M", "4", 3],
    ["1M", "4", 3],
    ["10M", "3", 3],
  ]);
});

test("a text has the figures of its own version, or else of the newest", () => {
  const { earlier } = scaffoldSystem({
    version: 2,
    pitfalls: ["{{dau}} users, {{limit search}}"],
    earlier: { 1: { "assumptions.dau.value": "1M", "design.requests.search.maxLatency": null } },
  });
  expect(earlier?.["1"]?.pitfalls).toEqual(["1 million users, 500 ms"]);
});

test.each([
  [{ 1: { "design.nothing.size": 1 } }, /earlier.1: there is no "design.nothing.size"/],
  [{ 1: { "__proto__.size": 1 } }, /there is no/],
  [{ 1: { "design.peak": true } }, /earlier.1: design.peak/],
  [{ first: {} }, /each version's number/],
])("%j is refused", (earlier, message) => {
  expect(() => scaffoldSystem({ version: 2, earlier })).toThrow(message);
});

test("a sheet of Twitter's version 4 keeps its fan-out capacity, and the design that it is compared with", () => {
  const twitter = loadSystem("/nowhere", "twitter");
  const earlier = atVersion(twitter, 4);
  expect(earlier.assumptions["fanoutWorkersRps"]?.value).toBe("1M/s");
  expect(earlier.design?.answer).toContain("Follow cache");
  expect(twitter.design?.answer).not.toContain("Follow cache");
});
