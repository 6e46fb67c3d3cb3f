import fc from "fast-check";
import { expect, test } from "vitest";
import { arrowShape } from "./arrow-shape.ts";
import { BOX, type Layout, layOut, routed } from "./lay-out.ts";
import { BOX_KINDS } from "../../../../graders/designs/definition/capacities.ts";
import { BLANK_ROUND, shortenerSheet } from "../../../../graders/fixtures/round-sheets.ts";
import { addBox } from "../../../../graders/designs/edit/edit-boxes.ts";
import { readPositions } from "../../../../graders/designs/edit/positions.ts";
import { readBoard } from "../../../../graders/designs/edit/read-board.ts";
import { keepingPlaces, layoutOf } from "./keep-places.ts";

const NAMES = ["constructor", "__proto__", "a", "b", "c", "d", "e", "f"];
const name = fc.constantFrom(...NAMES);

function overlaps({ positions }: Layout): boolean {
  return [...positions.values()].some((a, at, all) =>
    all
      .slice(at + 1)
      .some((b) => Math.abs(a.x - b.x) < BOX.width && Math.abs(a.y - b.y) < BOX.height),
  );
}

test("in any graph,  no box covers another, and every arrow is drawn", () => {
  const links = fc.array(fc.record({ from: name, to: name }), { maxLength: 20 });
  fc.assert(
    fc.property(links, (all) => {
      const layout = routed(layOut(NAMES, all).positions, all);
      expect(layout.positions.size).toBe(NAMES.length);
      expect(overlaps(layout)).toBe(false);
      for (const link of all) expect(arrowShape(layout, link)?.line).toMatch(/^M[-\d .Cc]+$/);
    }),
    { numRuns: 40, seed: 20260101 },
  );
});

test("an arrow that skips a row goes around its boxes", () => {
  const links = ["ab", "bc", "ac"].map(([from = "", to = ""]) => ({ from, to }));
  const { positions, waypoints } = layOut(["a", "b", "c"], links);
  const [passing] = waypoints.get("a\nc")!;
  expect(Math.abs(passing!.x - positions.get("b")!.x - BOX.width / 2)).toBeGreaterThan(
    BOX.width / 2,
  );
});

test("so does one between boxes that were placed by hand", () => {
  const column = new Map(["a", "b", "c"].map((it, row) => [it, { x: 0, y: 130 * row }]));
  const [passing] = routed(column, [{ from: "a", to: "c" }]).waypoints.get("a\nc")!;
  expect(passing!.x).toBeGreaterThan(BOX.width);
});

const shown = (text: string): Layout => layoutOf(readBoard(text), readPositions(text));

test.for([BLANK_ROUND, shortenerSheet({})])(
  "a new box moves no other, and covers none (%#)",
  (first) => {
    let text = first;
    for (const [at, kind] of [...BOX_KINDS, ...BOX_KINDS].entries()) {
      const before = [...shown(text).positions];
      text = keepingPlaces((it) => addBox(it, `Box ${at}`, kind))(text);
      expect([...shown(text).positions].slice(0, -1)).toEqual(before);
    }
    expect(overlaps(shown(text))).toBe(false);
  },
);

test("a new arrow moves no box, and any other edit writes no positions", () => {
  const text = shortenerSheet({});
  const draw = (it: string): string => it.replace("Web->>Redis", "MySQL->>Redis");
  expect(shown(draw(text)).positions).not.toEqual(shown(text).positions);
  expect(shown(keepingPlaces(draw)(text)).positions).toEqual(shown(text).positions);
  expect(keepingPlaces((it) => `${it}A note.`)(text)).toBe(`${text}A note.`);
});
