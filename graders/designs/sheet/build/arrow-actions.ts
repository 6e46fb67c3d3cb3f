import { dropAbandonedArrows } from "../edit/abandoned-arrows.ts";
import { isBroker } from "../edit/box-roles.ts";
import { addArrow, isAlong, withoutSketched } from "../edit/edit-arrows.ts";
import { addRows } from "../edit/edit-rows.ts";
import { addStep, addStepBeside, changeStep } from "../edit/edit-steps.ts";
import { keepDrawing } from "../edit/keep-drawing.ts";
import {
  type Diagram,
  diagramNow,
  findBox,
  readBoard,
  type BoardStep,
} from "../edit/read-board.ts";
import type { PlainArrow } from "../edit/sketch.ts";
import { callsIn } from "../trace/calls.ts";
import { setMiss } from "../trace/edit-frames.ts";

/* Editor actions that change all steps along an arrow, or make a store relay its changes to a queue. */

/** The tables that the steps along an arrow read. */
export function tablesReadAlong(text: string, arrow: PlainArrow): string[] {
  const board = readBoard(text);
  const calls = board.diagrams.flatMap(({ steps }) => callsIn(board, steps));
  const reads = calls.filter(({ step, verb }) => verb === "read" && isAlong(step, arrow));
  return [...new Set(reads.flatMap(({ rows }) => rows))];
}

/**
 * Puts a cache in front of a table. Each read of the table along the arrow becomes three
 * steps: read the cache, read the table on a miss, and fill the cache.
 */
export function putCache(
  text: string,
  arrow: PlainArrow,
  { table, cache }: { readonly table: string; readonly cache: string },
): string {
  const board = readBoard(text);
  let result = addRows(text, cache, [table]);
  for (const diagram of board.diagrams) {
    const reads = callsIn(board, diagram.steps).filter(
      ({ step, verb, rows }) => verb === "read" && isAlong(step, arrow) && rows.includes(table),
    );
    for (const { step } of reads.toReversed()) {
      const index = diagram.steps.indexOf(step);
      const change = (at: number, edit: (now: Diagram, own: BoardStep) => string): void => {
        const now = diagramNow(result, diagram);
        result = edit(now, now.steps[at] as BoardStep);
      };
      const [from, to] = [arrow.from, cache];
      const lookup = { from, to, arrow: "solid", text: `read ${table}` } as const;
      const fill = {
        from,
        to,
        arrow: from === to ? "solid" : "open",
        text: `write ${table}`,
      } as const;
      change(index, (now, read) => addStepBeside(result, now, read, lookup, "before"));
      change(index + 1, (now, read) => setMiss(result, now, read, true));
      change(index + 1, (now, read) => addStepBeside(result, now, read, fill, "after"));
    }
  }
  return result;
}

/**
 * Redirects all steps along an arrow to another box. The new target also takes over the
 * steps that the old target made next.
 */
export function pointArrow(text: string, arrow: PlainArrow, to: string): string {
  let result = text;
  for (const diagram of readBoard(text).diagrams) {
    let isMoved = false;
    for (const step of diagram.steps) {
      if (!step.isReply && step.to === arrow.to && step.from !== step.to)
        isMoved = isAlong(step, arrow);
      if (!isMoved) continue;
      const moved = (box: string): string => (box === arrow.to ? to : box);
      if (step.from === arrow.to || step.to === arrow.to)
        result = changeStep(result, diagram, step, { from: moved(step.from), to: moved(step.to) });
    }
  }
  const kept = withoutSketched(keepDrawing(text, result), arrow);
  return addArrow(dropAbandonedArrows(text, kept), { from: arrow.from, to });
}

/** The requests and jobs that write to a store. */
export function diagramsWriting(text: string, store: string): Diagram[] {
  const board = readBoard(text);
  return board.diagrams.filter(({ steps }) =>
    callsIn(board, steps).some(({ to, verb }) => to.name === store && verb !== "read"),
  );
}

/**
 * Adds a step in which a store relays a request's changes to a queue. It goes before that
 * queue's delivery step if there is one, and otherwise at the end.
 */
export function relayChanges(text: string, diagram: Diagram, store: string, queue: string): string {
  const now = diagramNow(text, diagram);
  const relay = { from: store, to: queue, arrow: "open", text: "relay" } as const;
  const box = findBox(readBoard(text), queue);
  const written = now.steps.findIndex(({ to }) => to === store);
  const delivery = now.steps.slice(written).find(({ from }) => from === queue);
  return delivery && box && isBroker(box)
    ? addStepBeside(text, now, delivery, relay, "before")
    : addStep(text, now, relay);
}
