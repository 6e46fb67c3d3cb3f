import { expect, test } from "vitest";
import { polishNote } from "./polish-reporter.ts";

test.each([
  [["evicts"], ""],
  [
    ["refuses 0"],
    "Every failing test is polish, which you do not need to solve the kata:\n  refuses 0\n",
  ],
  [
    ["evicts", "refuses 0"],
    "1 of the 2 failing tests is polish, which you do not need to solve the kata:\n  refuses 0\n",
  ],
])("the note when %j fail", (failed, note) => {
  expect(polishNote(failed, ["refuses 0", "copies"])).toBe(note);
});
