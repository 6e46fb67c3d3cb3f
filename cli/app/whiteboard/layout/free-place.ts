import type { BoxKind, Point, Positions } from "../../../../graders/designs/index.ts";
import { type Area, grown } from "./area.ts";
import { BOX } from "./box-size.ts";
import { MIN_GAP } from "./lay-out.ts";
import { MARGIN } from "./room.ts";

const PITCH = { x: BOX.width + 72, y: BOX.height + 72 };
/** Below the stores, for their lists of tables. */
const DRAWER_ROOM = 36;
/** Boxes that call their neighbors leave room for a label between them. */
const APART = [0, -1.5, 1.5];
const STORES = { row: 3, columns: [-0.5, 0.5, -1.5, 1.5, -2.5] };

/** Rows count down from the first box, and columns to its sides, best first. */
const SEATS: Partial<Record<BoxKind, typeof STORES>> = {
  client: { row: 0, columns: APART },
  cdn: { row: 1, columns: [1.5] },
  balancer: { row: 1, columns: APART },
  gateway: { row: 1, columns: APART },
  service: { row: 2, columns: APART },
  external: { row: 2, columns: [1.5] },
  object: { row: 3, columns: [1.5] },
  queue: { row: 4, columns: APART },
  bus: { row: 4, columns: APART },
  worker: { row: 4, columns: [-1.5, 1.5] },
  gpu: { row: 4, columns: [1.5, -1.5] },
};

/** Where a new box goes: in the row that is usual for its kind, and on top of no other. */
export function freePlace(kind: BoxKind, positions: Positions): Point {
  const { row, columns } = SEATS[kind] ?? STORES;
  for (let at = 0; ; at += 1) {
    const place = seat(positions, row, columns[at] ?? 2.5 + at - columns.length);
    const covers = ({ x, y }: Point): boolean =>
      Math.abs(x - place.x) < BOX.width + MIN_GAP.x &&
      Math.abs(y - place.y) < BOX.height + MIN_GAP.y;
    if (![...positions.values()].some(covers)) return place;
  }
}

/** What the first dozen boxes take. With all of it in view, adding them moves nothing on the screen. */
export function startingArea(positions: Positions): Area {
  return grown(
    {
      ...seat(positions, 0, -1.5),
      width: 3 * PITCH.x + BOX.width,
      height: 4 * PITCH.y + DRAWER_ROOM + BOX.height,
    },
    MARGIN,
  );
}

function seat(positions: Positions, row: number, column: number): Point {
  const [first = { x: 0, y: 0 }] = positions.values();
  return {
    x: first.x + column * PITCH.x,
    y: first.y + row * PITCH.y + (row > STORES.row ? DRAWER_ROOM : 0),
  };
}
