import { expect, test } from "vitest";
import { record, redo, startHistory, undo } from "./history.ts";

const typed = record(record(record(startHistory(""), "box"), "box a", "field"), "box ab", "field");

test("keystrokes in one field are one step, and a change of nothing is none", () => {
  expect(undo(record(typed, "box ab")).text).toBe("box");
  expect(undo(undo(undo(typed))).text).toBe("");
});

test("redo goes forward again, until something else is changed", () => {
  expect(redo(undo(typed)).text).toBe("box ab");
  const branched = record(undo(typed), "box c", "field");
  expect([redo(branched).text, undo(branched).text]).toEqual(["box c", "box"]);
});
