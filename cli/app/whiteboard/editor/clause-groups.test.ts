import { expect, test } from "vitest";
import { placeAt, sample } from "../../../../graders/editor/build/fixtures/sample-place.ts";
import { CLAUSES, sentenceOf } from "../../../../graders/editor/index.ts";
import { describeClause, groupClauses } from "./clause-groups.ts";

test("every clause is under exactly one topic", () => {
  const listed = groupClauses(CLAUSES).flatMap(([, members]) => members);
  expect(listed.map(({ name }) => name).toSorted()).toEqual(
    CLAUSES.map(({ name }) => name).toSorted(),
  );
});

test("every clause has a description", () => {
  const place = placeAt(sample, 0);
  const { part } = sentenceOf(place).parts[0]!;
  expect(CLAUSES.filter((it) => !describeClause(it, part, place))).toEqual([]);
});
