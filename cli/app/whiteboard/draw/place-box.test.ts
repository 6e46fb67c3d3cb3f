import { expect, test } from "vitest";
import {
  addArrow,
  addBox,
  isArranged,
  readBoard,
  renameBox,
  setNote,
  writePositions,
} from "../../../../graders/designs/index.ts";
import { crossingsIn } from "../fixtures/redraw.ts";
import { overlaps } from "../layout/area.ts";
import { boxesIn, placeBox } from "../layout/keep-places.ts";
import { noteArea } from "../layout/note-size.ts";
import { untangled } from "./untangle.ts";

const PLACES = new Map([
  ["West", { x: 0, y: 300 }],
  ["East", { x: 1200, y: 300 }],
  ["North", { x: 600, y: 0 }],
  ["South", { x: 600, y: 600 }],
]);
const BOXES = [...PLACES.keys()].reduce(
  (text, name) => addBox(text, name, "service"),
  "## Boxes\n",
);
const BEFORE = addArrow(writePositions(BOXES, PLACES), { from: "West", to: "East" });
const CROSSED = addArrow(BEFORE, { from: "North", to: "South" });

test("only an edit that adds a crossing lays the board out again, and no note ends up under a box", () => {
  expect(crossingsIn(CROSSED)).toBe(1);
  const result = untangled(BEFORE, setNote(CROSSED, 0, { x: 0, y: 0, text: "mostly reads" }));
  expect(crossingsIn(result)).toBe(0);
  const note = noteArea(readBoard(result).sketch.notes[0]!);
  expect(boxesIn(result).filter((box) => overlaps(box, note))).toEqual([]);
  expect(untangled(CROSSED, CROSSED)).toBe(CROSSED);
});

test("a board stays as the user or an older release arranged it, until it is tidied up", () => {
  const moved = renameBox(
    placeBox(CROSSED, "East", ({ x, y }) => ({ x: x + 12, y })),
    "West",
    "API",
  );
  for (const text of [moved, CROSSED.replace("0 0 *automatic*\n", "")]) {
    expect(untangled(BEFORE, text)).toBe(text);
    expect(isArranged(writePositions(text, new Map()))).toBe(false);
  }
});
