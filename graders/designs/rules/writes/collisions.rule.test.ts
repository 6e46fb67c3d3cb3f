import { expect, test } from "vitest";
import { asksFor, fails } from "../../../fixtures/findings.ts";
import { gatesOf } from "../../../fixtures/toy-design.ts";

const putTask = { creates: ["rows"] };
const COLLIDES = [fails("id-collision", { data: "rows" })];

test.each([
  ["", [asksFor("id")]],
  ["id=short-hash", [asksFor("mode", "ask-taken-id")]],
  ["id=clock, mode=overwrite", COLLIDES],
  ["id=local-counter, guard=check, mode=overwrite", COLLIDES],
  ["id=local-counter, guard=unique, mode=overwrite", []],
  ["id=short-random, mode=insert", []],
  ["id=counter", []],
])("a new row with [%s]", (attributes, expected) => {
  expect(gatesOf({ putTask, put: `API->>DB: write rows [${attributes}]` })).toMatchObject(expected);
});

test("a write that creates no row is not asked for an ID", () => {
  expect(gatesOf({ put: "API->>DB: write rows" })).toEqual([]);
});
