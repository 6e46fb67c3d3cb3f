import { dropAbandonedArrows } from "../edit/abandoned-arrows.ts";
import { isLogic } from "../edit/box-roles.ts";
import { addArrow } from "../edit/edit-arrows.ts";
import { addBox, freeName } from "../edit/edit-boxes.ts";
import { addRows } from "../edit/edit-rows.ts";
import { addStepBeside, changeStep } from "../edit/edit-steps.ts";
import {
  type Diagram,
  diagramNow,
  findBox,
  readBoard,
  type BoardStep,
} from "../edit/read-board.ts";
import type { Row } from "../edit/sketch.ts";
import { changedLabel, stepMessage } from "../edit/step-message.ts";
import { isSameData } from "../trace/cache-misses.ts";
import { cacheReads } from "../trace/cache-reads.ts";
import { callsIn } from "../trace/calls.ts";
import { setTiming } from "./timing.ts";
import { isMissBlock } from "../drawing/block-labels.ts";

/* Common edits that reroute several steps at once, through a cache or a queue. */

/** The steps that read a row, or that write it. */
export function accessesOf(
  text: string,
  { box, name }: Row,
  access: "read" | "write",
): BoardStep[] {
  const board = readBoard(text);
  const calls = board.diagrams.flatMap(({ steps }) => callsIn(board, steps));
  return calls
    .filter(({ to, verb, rows }) => to.name === box && verb === access && rows.includes(name))
    .map(({ step }) => step);
}

/** Makes the reads of a row first look in a cache, in a CDN, or in the memory of the server that reads. */
export function cacheRow(text: string, row: Row, cache: string): string {
  const board = readBoard(text);
  const reads = accessesOf(text, row, "read");
  const kind = findBox(board, cache)?.kind;
  let result = addRows(text, cache, [row.name]);
  for (const diagram of board.diagrams)
    for (const [index, step] of [...diagram.steps.entries()].toReversed()) {
      if (!reads.some(({ line, nth }) => line === step.line && nth === step.nth)) continue;
      const caller = findBox(board, step.from);
      if (step.from === cache || (kind === "cache" && caller && isLogic(caller)))
        result = addLookup(result, diagram, index, { box: cache, name: row.name });
      else if (kind === "cdn") {
        // A CDN goes in front of the box that the client calls.
        const entry = diagram.steps
          .slice(0, index + 1)
          .findLast(({ from }) => findBox(board, from)?.kind === "client");
        const link = { from: cache, to: (entry ?? step).to };
        result = cacheReads(addArrow(result, link), step, cache);
      }
    }
  return dropAbandonedArrows(text, result);
}

/** Makes one read run only on a miss of a copy, unless it follows a lookup of that copy already. */
function addLookup(text: string, old: Diagram, index: number, copy: Row): string {
  const diagram = diagramNow(text, old);
  const read = diagram.steps[index] as BoardStep;
  const previous = callsIn(readBoard(text), diagram.steps.slice(0, index)).findLast(
    ({ step, verb, rows }) =>
      step.from === read.from &&
      [copy.box, read.to].includes(step.to) &&
      verb === "read" &&
      rows.some((name) => isSameData(name, copy.name)),
  );
  if (previous?.to.name === copy.box) return text;
  // A read of other data in the same step becomes a step of its own, since it also runs on a hit.
  const { parts, comment } = stepMessage(read);
  const others = parts.filter(({ words }) => words !== `read ${copy.name}`);
  if (others.length > 0 && others.length < parts.length) {
    const own = { parts: parts.filter((it) => !others.includes(it)), comment };
    const rest = { ...read, text: changedLabel(read, { parts: others, comment: "" }) };
    const side = others[0] === parts[0] ? "before" : "after";
    const alone = changeStep(text, diagram, read, { text: changedLabel(read, own) });
    const split = addStepBeside(alone, diagram, read, rest, side);
    return addLookup(split, old, index + Number(side === "before"), copy);
  }
  const lookup = { ...read, to: copy.box, text: `read ${copy.name}` };
  const result = addStepBeside(text, diagram, read, lookup, "before");
  if (copy.box !== read.from && read.frames.some(isMissBlock)) return result;
  const now = diagramNow(result, old);
  return setTiming(result, now, now.steps[index + 1] as BoardStep, ["miss", "yes"]);
}

/** Moves a step, and its caller's later steps in the same block, to a worker behind a queue. */
export function queueSteps(
  text: string,
  diagram: Diagram,
  first: BoardStep,
  queue: string = spareName(text, "Queue"),
): string {
  const worker = spareName(text, "Worker");
  let result = text;
  for (const step of diagram.steps.slice(diagram.steps.indexOf(first))) {
    if (!first.frames.every(({ line }, at) => step.frames[at]?.line === line)) break;
    const isOwn = (step.isReply ? step.to : step.from) === first.from;
    // Only the server that holds a client's connection can push to that client.
    if (!isOwn || findBox(readBoard(text), step.to)?.kind === "client") continue;
    const renamed = (box: string): string => (box === first.from ? worker : box);
    // A self-step is the server's own work, unless it is a call with a route to the server's other machines.
    const [part] = step.reading.parts;
    const isRouted = (part?.attributes.get("route") ?? "any") !== "any";
    const isToPeer = isRouted && !/^(?:read|write|delete|work)$/.test(part?.verb ?? "");
    result = changeStep(result, diagram, step, {
      from: renamed(step.from),
      to: isToPeer ? step.to : renamed(step.to),
    });
  }
  const delivery = { from: queue, to: worker, arrow: "open", text: "deliver [ack=after]" } as const;
  const send = { from: first.from, to: queue, arrow: "solid", text: "send" } as const;
  for (const step of [delivery, send])
    result = addStepBeside(result, diagram, first, step, "before");
  if (!findBox(readBoard(text), queue)) result = addBox(result, queue, "queue");
  if (!findBox(readBoard(text), worker)) result = addBox(result, worker, "worker");
  return dropAbandonedArrows(text, result);
}

/** The name of a box of this kind that no step uses yet, or else a new name. */
function spareName(text: string, noun: "Queue" | "Worker"): string {
  const { boxes, diagrams } = readBoard(text);
  const used = diagrams.flatMap(({ steps }) => steps).flatMap(({ from, to }) => [from, to]);
  const spare = boxes.find(({ name, kind }) => kind === noun.toLowerCase() && !used.includes(name));
  return spare?.name ?? freeName(text, noun);
}
