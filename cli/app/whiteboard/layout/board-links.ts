import type { Board, Box } from "../../../../graders/designs/index.ts";
import { KINDS } from "./kinds.ts";
import { type Link, linkKey } from "./lay-out.ts";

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

/** What the layout goes by. Clients stay on top, and a box without arrows goes where its kind usually does. */
export function layoutLinks(boxes: readonly Box[], arrows: readonly Link[]): Link[] {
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
