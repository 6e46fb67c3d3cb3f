import { expect, test } from "vitest";
import { type Area, contains, overlaps } from "../layout/area.ts";
import { positionCard } from "./position-card.ts";

const CARD = { width: 300, height: 150 };
const bounds = { x: 0, y: 0, width: 1400, height: 800 };
const boxAt = (x: number, y: number): Area => ({ x, y, width: 150, height: 60 });
const place = boxAt(600, 200);

test("a card stands centered below its place", () => {
  const free = positionCard(CARD, place, { bounds, boxes: [place] });
  expect(free).toEqual({ x: 525, y: 278, tip: { side: "below", px: 150 } });
});

test("among many boxes, it moves to free canvas, with a line to its place", () => {
  const boxes = [380, 600, 820].flatMap((x) => [60, 200, 340].map((y) => boxAt(x, y)));
  const position = positionCard(CARD, place, { bounds, boxes });
  const area = { ...position, ...CARD };
  expect(boxes.filter((box) => overlaps(area, box))).toEqual([]);
  expect(contains(bounds, area)).toBe(true);
  const [start, end] = position.line!.map((point) => ({ ...point, width: 0, height: 0 }));
  expect([contains(area, start!), contains(place, end!), position.tip]).toEqual([
    true,
    true,
    undefined,
  ]);
});

test("without a place, it stands in the middle of the lower edge, or else clear of the boxes", () => {
  expect(positionCard(CARD, undefined, { bounds, boxes: [place] })).toEqual({
    x: 550,
    y: 650,
  });
  const low = boxAt(620, 720);
  const position = positionCard(CARD, undefined, { bounds, boxes: [low] });
  expect(overlaps({ ...position, ...CARD }, low)).toBe(false);
  expect(position.x).toBe(550);
});
