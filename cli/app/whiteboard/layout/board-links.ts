import type { Board, Box } from "../../../../graders/designs/index.ts";
import { boxHeight, drawerHeight } from "./box-size.ts";
import { KINDS } from "./kinds.ts";
import type { Graph } from "./lay-out.ts";
import { type Link, isSameLink, linkKey } from "./link.ts";

export interface Arrow extends Link {
  /** Whether nobody ever waits for an answer. */
  readonly isHandOff: boolean;
  readonly label?: string;
}

/** One for each pair of boxes of which the first calls the second in some diagram. */
export function arrowsOf({ diagrams }: Board): Arrow[] {
  const arrows = new Map<string, Arrow>();
  for (const { from, to, arrow, isReply } of diagrams.flatMap(({ steps }) => steps)) {
    if (isReply) continue;
    const key = linkKey({ from, to });
    arrows.set(key, {
      from,
      to,
      isHandOff: arrow !== "solid" && arrows.get(key)?.isHandOff !== false,
    });
  }
  return [...arrows.values()];
}

/** All that a layout depends on. */
export function graphOf(board: Board, drawerLinesOf: (box: Box) => number): Graph {
  return {
    boxes: board.boxes.map((box) => ({
      name: box.name,
      height: boxHeight(box.name) + drawerHeight(drawerLinesOf(box)),
      isClient: box.kind === "client",
    })),
    links: layoutLinks(board.boxes, arrowsOf(board)).map((link) => ({
      ...link,
      uses: Math.max(
        1,
        board.diagrams.filter(({ steps }) => steps.some((it) => isSameLink(it, link))).length,
      ),
    })),
  };
}

/** Clients stay on top, and a box without arrows goes where its kind usually does. */
function layoutLinks(boxes: readonly Box[], arrows: readonly Link[]): Link[] {
  const clients = new Set(boxes.filter(({ kind }) => kind === "client").map(({ name }) => name));
  const linked = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const drawn = arrows.map(({ from, to }) =>
    clients.has(to) ? { from: to, to: from } : { from, to },
  );
  const tierOf = ({ kind }: Box): number => KINDS[kind].tier;
  const likely = boxes
    .filter(({ name }) => !linked.has(name))
    .flatMap((box) => {
      const above = boxes.filter((it) => tierOf(it) < tierOf(box));
      const callers = above.filter(({ kind }) => KINDS[kind].tier !== 4 || kind === "queue");
      const caller = callers
        .filter(({ kind }) => kind !== "cdn")
        .toSorted((a, b) => tierOf(b) - tierOf(a))[0];
      return caller === undefined ? [] : { from: caller.name, to: box.name };
    });
  return [...drawn, ...likely];
}
