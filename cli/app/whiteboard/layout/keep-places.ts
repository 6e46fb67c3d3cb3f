import {
  type Board,
  type BoxKind,
  type Dialect,
  freeName,
  plainArrowsOf,
  type Point,
  type Positions,
  readBoard,
  readPositions,
  TYPED,
  writePositions,
} from "../../../../graders/designs/index.ts";
import { contains, grown, overlaps } from "./area.ts";
import { contentsOf } from "./board-links.ts";
import { type PlacedBox, boxAt, cornerAt, placeAt } from "./box-size.ts";
import { freePlace, type Standing } from "./free-place.ts";
import { KINDS } from "./kinds.ts";
import { LANE } from "./lay-out.ts";
import { noteArea } from "./note-size.ts";
import { CROWDED, pushApart } from "./push-apart.ts";
import { tidyInputOf, tidyLayout } from "./tidy-layout.ts";

type Change = (text: string) => string;

/** A dropped box that is so nearly in line with another is put in line. */
const SNAP = 10;

/**
 * Boxes are where the sheet says, or else in a free place. Those that a stored sheet crowds are pushed apart.
 * A sheet that places none is laid out by its arrows.
 */
export function layoutOf(board: Board, pinned: Positions, dialect: Dialect = TYPED): Positions {
  const isTidy = !board.boxes.some(({ name }) => pinned.has(name));
  const known = isTidy ? tidyLayout(tidyInputOf(board)) : pinned;
  const places = new Map(pushApart(standingOf(board, known, dialect).boxes));
  const arrows = plainArrowsOf(board);
  const isLinked = ({ name }: { name: string }): boolean =>
    arrows.some(({ from, to }) =>
      from === name ? places.has(to) : to === name && places.has(from),
    );
  // Each new box waits for a box that it is connected to.
  for (const contents = contentsOf(board, dialect); ;) {
    const waiting = contents.filter(({ name }) => !places.has(name));
    const box = waiting.find(isLinked) ?? waiting[0];
    if (box === undefined) return places;
    places.set(box.name, freePlace(box, standingOf(board, places, dialect)));
  }
}

/**
 * Makes a change of boxes, rows or arrows write down where every box is, so that none moves.
 * Only a box that has outgrown its own place gives way.
 */
export function keepingPlaces(change: Change): Change {
  return (text) => {
    const changed = change(text);
    const after = readBoard(changed);
    if (tidyInputOf(readBoard(text)) === tidyInputOf(after)) return changed;
    const before = boxesIn(text);
    const places = new Map([...positionsIn(text), ...newPlaces(text, changed)]);
    const isAsBefore = ({ name, x, y, width, height }: PlacedBox): boolean =>
      before.some((it) => it.name === name && contains(it, { x, y, width, height }));
    const { boxes } = standingOf(after, places);
    const settled: PlacedBox[] = boxes.filter(isAsBefore);
    for (const box of boxes.filter((it) => !isAsBefore(it))) {
      const place = nearestFree(box, placeAt(box, box), settled);
      places.set(box.name, place);
      settled.push({ ...box, ...cornerAt(box, place) });
    }
    return writePositions(changed, layoutOf(after, places));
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
  return placeBox(text, name, () => nearestFree(box, { x: inLine("x"), y: inLine("y") }, others));
}

/** A free place for a new box: beside the box that calls it, or without one, where its kind usually is. */
export function placeNear(text: string, from: string | undefined, kind: BoxKind): Point {
  const standing = standingOf(readBoard(text), positionsIn(text));
  const name = freeName(text, KINDS[kind].name);
  const arrows = from === undefined ? standing.arrows : [...standing.arrows, { from, to: name }];
  return freePlace({ name, kind, rows: [] }, { ...standing, arrows });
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

/** The boxes that have a place, in the order of their places. */
function standingOf(board: Board, places: Positions, dialect: Dialect = TYPED): Standing {
  const contents = new Map(contentsOf(board, dialect).map((box) => [box.name, box]));
  const boxes = [...places].flatMap(([name, place]) => {
    const box = contents.get(name);
    return box === undefined ? [] : { ...boxAt(box, place), kind: box.kind };
  });
  return { boxes, notes: board.sketch.notes.map(noteArea), arrows: plainArrowsOf(board) };
}

/** The place in line with this one, and nearest to it, at which a box crowds none of the others. */
function nearestFree(box: PlacedBox, { x, y }: Point, others: readonly PlacedBox[]): Point {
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
    if (place !== undefined) return place;
  }
}

/** The places that a change has written itself. */
function newPlaces(text: string, changed: string): [string, Point][] {
  const before = readPositions(text);
  return [...readPositions(changed)].filter(
    ([name, { x, y }]) => before.get(name)?.x !== x || before.get(name)?.y !== y,
  );
}
