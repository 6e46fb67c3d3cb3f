import {
  type Board,
  type BoxKind,
  type Dialect,
  type Point,
  type Positions,
  readBoard,
  readPositions,
  TYPED,
  writePositions,
} from "../../../../graders/designs/index.ts";
import { grown, overlaps } from "./area.ts";
import { contentsOf } from "./board-links.ts";
import { type PlacedBox, boxAt, cornerAt, placeAt } from "./box-size.ts";
import { freePlace, freePlaceBeside, roomToGrow } from "./free-place.ts";
import { LANE, MIN_GAP } from "./lay-out.ts";
import type { Link } from "./link.ts";
import { noteArea } from "./note-size.ts";
import { CROWDED, pushApart } from "./push-apart.ts";
import { tidyInputOf, tidyLayout } from "./tidy-layout.ts";

type Change = (text: string) => string;

/** A dropped box that is so nearly in line with another is put in line. */
const SNAP = 10;

/**
 * Boxes are where the sheet says, or in a free place, and pushed apart where they have outgrown their places.
 * A sheet that places none is laid out by its arrows.
 */
export function layoutOf(board: Board, pinned: Positions, dialect: Dialect = TYPED): Positions {
  const isTidy = !board.boxes.some(({ name }) => pinned.has(name));
  const known = isTidy ? tidyLayout(tidyInputOf(board)) : pinned;
  const contents = new Map(contentsOf(board, dialect).map((box) => [box.name, box]));
  const boxes: PlacedBox[] = [];
  for (const [name, place] of known) {
    const box = contents.get(name);
    if (box !== undefined) boxes.push(boxAt(box, place));
  }
  for (const box of contents.values())
    if (!known.has(box.name))
      boxes.push(boxAt(box, freePlace(box.kind, boxes, board.sketch.notes.map(noteArea))));
  return pushApart(boxes);
}

/** Makes a change of boxes, rows or arrows write down where every box is, so that none moves unless it is pushed. */
export function keepingPlaces(change: Change): Change {
  return (text) => {
    const changed = change(text);
    const after = readBoard(changed);
    if (tidyInputOf(readBoard(text)) === tidyInputOf(after)) return changed;
    const pinned = new Map([...positionsIn(text), ...newPlaces(text, changed)]);
    return writePositions(changed, layoutOf(after, pinned));
  };
}

/** Moves one box, and pins all the others, which would otherwise rearrange themselves around it. */
export function placeBox(text: string, name: string, move: (place: Point) => Point): string {
  const positions = positionsIn(text);
  const place = positions.get(name);
  return place ? writePositions(text, new Map(positions).set(name, move(place)), true) : text;
}

/** Puts down a dragged box: in line with a box that it nearly is in line with, and beside one that it would crowd. */
export function dropBox(text: string, name: string, corner: Point): string {
  const boxes = boxesIn(text);
  const box = boxes.find((it) => it.name === name);
  if (box === undefined) return text;
  const others = boxes.filter((other) => other !== box);
  const wanted = placeAt(box, corner);
  const inLine = (axis: "x" | "y"): number =>
    others
      .map((other) => placeAt(other, other)[axis])
      .find((line) => Math.abs(line - wanted[axis]) <= SNAP) ?? wanted[axis];
  const [x, y] = [inLine("x"), inLine("y")];
  const isFree = (place: Point): boolean => {
    const room = grown({ ...box, ...cornerAt(box, place) }, CROWDED);
    return !others.some((other) => overlaps(room, other));
  };
  for (let by = 0; ; by += LANE) {
    const around = [by, -by].flatMap((step) => [
      { x: x + step, y },
      { x, y: y + step },
    ]);
    const place = around.find(isFree);
    if (place !== undefined) return placeBox(text, name, () => place);
  }
}

/** A free place for a new box: beside the box that calls it, or without one, where its kind usually is. */
export function placeNear(text: string, from: string | undefined, kind: BoxKind): Point {
  const boxes = boxesIn(text);
  const notes = readBoard(text).sketch.notes.map(noteArea);
  const caller = boxes.find(({ name }) => name === from);
  return caller
    ? freePlaceBeside(caller, kind, [...boxes, ...notes])
    : freePlace(kind, boxes, notes);
}

/** The places of all boxes, with `name` halfway along an arrow. The far end and all beyond it make room. */
export function placesWithInserted(
  text: string,
  { from, to }: Link,
  name: string,
  kind: BoxKind,
): Positions {
  const boxes = boxesIn(text).filter((box) => box.name !== name);
  const places = new Map(boxes.map((box) => [box.name, placeAt(box, box)]));
  const [start, end] = [from, to].map((own) => boxes.find((box) => box.name === own));
  if (start === undefined || end === undefined || start === end)
    return places.set(name, placeNear(text, from, kind));
  const [a, b] = [placeAt(start, start), placeAt(end, end)];
  const isLevel = Math.abs(a.x - b.x) >= Math.abs(a.y - b.y);
  const [axis, size] = isLevel ? (["x", "width"] as const) : (["y", "height"] as const);
  const [first, second] = a[axis] < b[axis] ? [start, end] : [end, start];
  const gap = second[axis] - first[axis] - first[size];
  const needed = roomToGrow(kind, a)[size] + 2 * (MIN_GAP[axis] + LANE);
  const shift = LANE * Math.ceil(Math.max(0, needed - gap) / LANE);
  const line = Math.max(a[axis], b[axis]);
  for (const [other, place] of places)
    if (place[axis] >= line) places.set(other, { ...place, [axis]: place[axis] + shift });
  const offset =
    placeAt(first, first)[axis] - first[axis] - (isLevel ? first.width / 2 : first.middle);
  const halfway = first[axis] + first[size] + (gap + shift) / 2 + offset;
  return places.set(name, { ...b, [axis]: Math.round(halfway) });
}

/** Where the board shows each box of this sheet. */
export function positionsIn(text: string): Positions {
  return layoutOf(readBoard(text), readPositions(text));
}

/** The boxes of this sheet, as the board shows them. */
export function boxesIn(text: string): PlacedBox[] {
  const positions = positionsIn(text);
  return contentsOf(readBoard(text), TYPED).map((box) => boxAt(box, positions.get(box.name)));
}

/** The places that a change has written itself. */
function newPlaces(text: string, changed: string): [string, Point][] {
  const before = readPositions(text);
  return [...readPositions(changed)].filter(
    ([name, { x, y }]) => before.get(name)?.x !== x || before.get(name)?.y !== y,
  );
}
