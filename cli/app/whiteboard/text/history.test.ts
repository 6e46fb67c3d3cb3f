import { expect, test } from "vitest";
import { record, redo, startHistory, undo } from "./history.ts";

const typed = record(record(record(startHistory(""), "box"), "box a", "field"), "box ab", "field");

test("keystrokes in one field are one step, and a change of nothing is none", () => {
  expect(undo(record(typed, "box ab")).present).toBe("box");
  expect(undo(undo(undo(typed))).present).toBe("");
});

test("redo goes forward again, until something else is changed", () => {
  expect(redo(undo(typed)).present).toBe("box ab");
  const branched = record(undo(typed), "box c", "field");
  expect([redo(branched).present, undo(branched).present]).toEqual(["box c", "box"]);
});
