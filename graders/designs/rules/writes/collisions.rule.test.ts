import { expect, test } from "vitest";
import { asks, asksFor, fails } from "../../../fixtures/findings.ts";
import { gatesOf, judgeToy } from "../../../fixtures/toy-design.ts";

const putTask = { creates: ["rows"] };
const COLLIDES = [fails("id-collision", { data: "rows" })];

test.each([
  ["", []],
  ["id=short-hash", [asksFor("mode", "ask-taken-id")]],
  ["id=clock, mode=overwrite", COLLIDES],
  ["id=local-counter, guard=check, mode=overwrite", COLLIDES],
  ["id=local-counter, guard=unique, mode=overwrite", [asks("unique-key-overwritten")]],
  ["id=short-random, mode=insert", []],
  ["id=counter", []],
])("a new row with [%s]", (attributes, expected) => {
  expect(gatesOf({ putTask, put: `API->>DB: write rows [${attributes}]` })).toMatchObject(expected);
});

test("a write that creates no row needs no ID", () => {
  expect(
    judgeToy({ put: "API->>DB: write rows" }).assumptions.filter((it) => it.attribute === "id"),
  ).toEqual([]);
});
