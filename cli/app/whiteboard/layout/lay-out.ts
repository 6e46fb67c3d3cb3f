import type { Positions } from "../../../../graders/designs/index.ts";
import type { Size } from "./area.ts";
import { BOX } from "./box-size.ts";
import { type Link, linkKey } from "./link.ts";
import { MARGIN, READABLE_ZOOM } from "./room.ts";
import { improveSeating, seatInOrder } from "./seat-guests.ts";
import type { Guest, Tie } from "./seating-cost.ts";

/** All that a layout needs to know of one design. */
export interface Graph {
  /** A height includes the drawer that the box may get. */
  readonly boxes: readonly { name: string; height: number; isClient: boolean }[];
  /** `uses` counts the requests and jobs that an arrow is part of. */
  readonly links: readonly (Link & { readonly uses?: number })[];
}

/** Arrows run in lanes that are this far apart. Boxes keep to the same grid, so that arrows meet their middles. */
export const LANE = 12;
export const MIN_GAP = { x: 60, y: 48 } as const;
const MAX_GAP = { x: 204, y: 108 } as const;
/** Any more arrows are drawn, but move no box. */
const MAX_TIES = 60;
const MAX_USES = 3;
/** A grid with spare seats has shorter arrows. */
const SEATS_PER_BOX = 1.4;
/** So many designs fit in the bits of a number. Later ones share bits, which only wastes seats. */
const DESIGN_BITS = 30;

/**
 * Seats boxes in a grid that fills a canvas, and that outgrows it only if they would be unreadable otherwise.
 * @param graphs designs that are shown in turn. A box has the same place in all of them.
 */
export function layOut(graphs: readonly Graph[], canvas: Size): Positions {
  const guests = guestsOf(graphs);
  const all = [...guests.values()];
  const { columns, rows, tallRows } = gridFor(all, canvas);
  const lowest = Math.min(...all.map(({ height }) => height));
  for (const guest of all) guest.firstRow = guest.height > lowest ? rows - tallRows : 0;
  seatInOrder(all, columns);
  improveSeating(all, tiesOf(graphs, guests), columns, rows);
  // People read from the left, so that is where requests should begin.
  if ((all.find(({ isClient }) => isClient)?.column ?? 0) > (columns - 1) / 2)
    for (const guest of all) guest.column = columns - 1 - guest.column;
  const xs = spread(
    all.map(({ column }) => [column, BOX.width]),
    canvas.width,
    "x",
  );
  const ys = spread(
    all.map(({ row, height }) => [row, height]),
    canvas.height,
    "y",
  );
  return new Map(
    [...guests].map(([name, { column, row }]) => [
      name,
      { x: xs.get(column) ?? 0, y: ys.get(row) ?? 0 },
    ]),
  );
}

type SizedGuest = Guest & { readonly height: number };

function guestsOf(graphs: readonly Graph[]): Map<string, SizedGuest> {
  const guests = new Map<string, SizedGuest>();
  for (const [at, { boxes }] of graphs.entries())
    for (const { name, height, isClient } of boxes) {
      const designs = (guests.get(name)?.designs ?? 0) | bitOf(at);
      const isFounder = guests.get(name)?.isFounder ?? (at === 0 && graphs.length > 1);
      guests.set(name, { designs, height, isClient, isFounder, firstRow: 0, column: 0, row: 0 });
    }
  return guests;
}

/** An arrow that many designs or many requests have pulls harder. */
function tiesOf(graphs: readonly Graph[], guests: ReadonlyMap<string, Guest>): Tie[] {
  const ties = new Map<string, Tie>();
  for (const [at, { links }] of graphs.entries())
    for (const link of links) {
      const [from, to] = [guests.get(link.from), guests.get(link.to)];
      if (from === undefined || to === undefined || from === to) continue;
      const { designs = 0, weight = 0.5 } = ties.get(linkKey(link)) ?? {};
      ties.set(linkKey(link), {
        from,
        to,
        designs: designs | bitOf(at),
        weight: weight + (0.5 * Math.min(MAX_USES, link.uses ?? 1)) / graphs.length,
      });
    }
  return [...ties.values()].slice(0, MAX_TIES);
}

function bitOf(design: number): number {
  return 1 << (design % DESIGN_BITS);
}

/** As many rows as fit, of which at least the lower half have room for tall boxes, and as few columns as will do. */
function gridFor(
  guests: readonly SizedGuest[],
  canvas: Size,
): Record<"columns" | "rows" | "tallRows", number> {
  const seats = seatInOrder(guests, 1);
  const heights = guests.map(({ height }) => height).toSorted((a, b) => b - a);
  const fitsDown = (rows: number, tallRows: number): boolean => {
    const sizes = heights
      .slice(0, rows)
      .map((it, at) => (at < tallRows ? it : Math.min(...heights)));
    return extentOf(sizes, MIN_GAP.y) <= canvas.height / READABLE_ZOOM;
  };
  const fitsAcross = (columns: number): boolean =>
    extentOf(
      Array.from({ length: columns }, () => BOX.width),
      MIN_GAP.x,
    ) <=
    canvas.width / READABLE_ZOOM;
  const fittingRows = mostOf(seats, (count) => fitsDown(count, Math.ceil(count / 2)));
  const wanted = Math.max(3, Math.ceil((SEATS_PER_BOX * seats) / fittingRows));
  // A grid that cannot fit grows down rather than sideways, but not into a ribbon.
  const columns = Math.max(mostOf(wanted, fitsAcross), Math.floor(Math.sqrt(0.75 * seats)));
  const rows = Math.max(fittingRows, Math.ceil(seats / columns));
  return {
    columns,
    rows,
    tallRows: fitsDown(rows, 1) ? mostOf(rows, (count) => fitsDown(rows, count)) : rows,
  };
}

/** The largest count up to a limit that fits, and at least 1. */
function mostOf(limit: number, fits: (count: number) => boolean): number {
  let count = 1;
  while (count < limit && fits(count + 1)) count += 1;
  return count;
}

/** Where each row or column in use begins, given the row or column and the size of each box. */
function spread(
  boxes: readonly (readonly [number, number])[],
  length: number,
  axis: "x" | "y",
): Map<number, number> {
  const used = [...new Set(boxes.map(([index]) => index))].toSorted((a, b) => a - b);
  const sizes = used.map((index) =>
    Math.max(...boxes.map(([own, size]) => (own === index ? size : 0))),
  );
  let gap: number = MAX_GAP[axis];
  // Room for labels is worth more than large text.
  while (gap > MIN_GAP[axis] && extentOf(sizes, gap) > length / READABLE_ZOOM) gap -= LANE;
  return new Map(used.map((index, at) => [index, offsetAfter(sizes.slice(0, at), gap)]));
}

function offsetAfter(sizes: readonly number[], gap: number): number {
  return sizes.reduce((sum, size) => sum + LANE * Math.ceil((size + gap) / LANE), 0);
}

/** An upper bound, whatever the order of the sizes. */
function extentOf(sizes: readonly number[], gap: number): number {
  return offsetAfter(sizes, gap) - gap + 2 * MARGIN;
}
