import { expect, test } from "vitest";
import { share } from "../../../fixtures/sample-shares.ts";
import { SharedMock } from "../files/share-details.ts";
import { compareMocks } from "./compare-mocks.ts";

test("design interviews are ranked together only if the same rules graded them", () => {
  const mock = {
    kata: "uber",
    format: "design",
    plannedMinutes: 45,
    minutes: 40,
    points: 80,
    hints: 0,
  };
  const rules = {
    ada: { kataVersion: "0.9.0" },
    bob: { kataVersion: "0.9.0" },
    cy: { kataVersion: "0.10.0" },
    dee: { edition: 5 },
  };
  const shares = Object.entries(rules).map(([name, it]) => ({
    ...share(name),
    mocks: [SharedMock.parse({ ...mock, ...it })],
  }));
  expect(compareMocks(shares).map(({ title, standings }) => [title, standings.length])).toEqual([
    ["design round: uber, edition 5", 1],
    ["design round: uber, kata 0.10.0", 1],
    ["design round: uber, kata 0.9.0", 2],
  ]);
});
