import { expect, test } from "vitest";
import { type MockEnd, isEmptyRound } from "./rounds.ts";

const ROUND: MockEnd = { format: "design", plannedMinutes: 45, minutes: 40, points: 7, hints: 0 };

test.each<[Partial<MockEnd>, boolean]>([
  [{ isDrawn: false, points: 40 }, true],
  [{ isDrawn: true, points: 0 }, false],
  [{ minutes: 1 }, true],
  [{ points: 0 }, true],
  [{ minutes: 40 }, false],
  [{ minutes: 1, points: 41 }, false],
  [{ minutes: 1, format: "coding" }, false],
])("a round with %j is empty: %s", (round, isEmpty) => {
  expect(isEmptyRound({ ...ROUND, ...round })).toBe(isEmpty);
});
