import {
  addArrow,
  addBox,
  type Board,
  type BoxKind,
  cacheReads,
  CAPACITIES,
  type Dialect,
  findBox,
  insertBox,
  plainArrowsOf,
  type Point,
  readBoard,
  splitsArrow,
  writePositions,
} from "../../../../graders/designs/index.ts";
import { grown, overlaps } from "../layout/area.ts";
import { BOX, formOf } from "../layout/box-size.ts";
import {
  boxesIn,
  dropBox,
  keepingPlaces,
  placeNear,
  placesWithInserted,
  positionsIn,
} from "../layout/keep-places.ts";
import { type Link, isSameLink } from "../layout/link.ts";
import { noteArea } from "../layout/note-size.ts";

/** Where to put a new box or note. If no field is set, a free position is chosen. */
export interface Spot {
  /** The caller of the new box. */
  readonly from?: string | undefined;
  /** The center of the new box or note. */
  readonly at?: Point | undefined;
  readonly into?: Link | undefined;
}

const NOTE_STEP_PX = 24;

/** Adds a box with its arrows. No other box moves, except to make room. */
export function withNewBox(
  text: string,
  { name, kind }: { readonly name: string; readonly kind: BoxKind },
  { from, at, into }: Spot,
  dialect: Dialect,
): string {
  const place = placeNear(text, kind === "client" ? undefined : from, kind);
  let result = writePositions(
    addBox(text, name, kind),
    new Map(positionsIn(text)).set(name, place),
  );
  if (into !== undefined) return withInserted(result, name, into, dialect);
  if (at !== undefined) {
    const { width, middle } = formOf({ name, kind, rows: [] });
    result = dropBox(result, name, { x: at.x - width / 2, y: at.y - middle });
  }
  if (from === undefined) return result;
  if (kind !== "client") return addArrow(result, { from, to: name });
  // A new client calls the selected service or proxy, or gets pushes from the selected worker or queue.
  const target = findBox(readBoard(text), from);
  const isEntry = target?.kind === "service" || target?.capacity.role === "proxy";
  if (isEntry) return addArrow(result, { from: name, to: from });
  const pushes = target?.kind === "worker" || target?.capacity.role === "broker";
  return pushes ? addArrow(result, { from, to: name }) : result;
}

export function withNewArrow(text: string, arrow: Link): string {
  return keepingPlaces((it) => addArrow(it, arrow))(text);
}

/** Puts a box into an arrow, and into the opposite arrow if there is one. */
export function withInserted(text: string, name: string, arrow: Link, dialect: Dialect): string {
  const board = readBoard(text);
  const kind = findBox(board, name)?.kind ?? "service";
  const inserted = cacheReads(insertBox(text, arrow, name, dialect), arrow, name, dialect);
  if (!splitsArrow(board, arrow, kind)) {
    const places = new Map(positionsIn(text)).set(name, placeNear(text, arrow.from, kind));
    return writePositions(inserted, places);
  }
  const back = { from: arrow.to, to: arrow.from };
  const isTwoWay = hasArrow(board, back) && splitsArrow(board, back, kind);
  const both = isTwoWay ? insertBox(inserted, back, name, dialect) : inserted;
  const places = placesWithInserted(text, arrow, name, kind);
  return keepingPlaces(() => writePositions(both, places))(text);
}

/** The top left corner of a new note: around `at`, or else at the first free position below the box `from`. */
export function notePlace(text: string, { from, at }: Spot, words = "\n"): Point {
  if (at !== undefined) return { x: at.x - BOX.width / 2, y: at.y - BOX.height / 2 };
  const boxes = boxesIn(text);
  const taken = [...boxes, ...readBoard(text).sketch.notes.map(noteArea)];
  const { x = 0, y: top = 0 } = boxes.find(({ name }) => name === from) ?? boxes[0] ?? {};
  for (let y = top; ; y += NOTE_STEP_PX) {
    const room = grown(noteArea({ x, y, text: words }), NOTE_STEP_PX);
    if (!taken.some((area) => overlaps(room, area))) return { x, y };
  }
}

export function hasArrow(board: Board, arrow: Link): boolean {
  return plainArrowsOf(board).some((other) => isSameLink(other, arrow));
}

/** Whether a box of this kind seldom calls another. */
export function isDeadEnd(kind: BoxKind): boolean {
  return kind === "external" || CAPACITIES[kind].role === "store";
}

export function canHoldData(kind: BoxKind): boolean {
  return ["store", "logic", "proxy"].includes(CAPACITIES[kind].role);
}
