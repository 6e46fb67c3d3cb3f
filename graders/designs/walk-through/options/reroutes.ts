import { isAccess } from "../../sheet/reader/verb-table.ts";
import { operationsAt } from "../../sheet/reader/arrow.ts";
import { rowsIn } from "../../sheet/edit/board-contents.ts";
import { isBroker, isClient, isLogic, isStore } from "../../sheet/edit/box-roles.ts";
import { addBox, freeName } from "../../sheet/edit/edit-boxes.ts";
import { moveRow } from "../../sheet/edit/edit-rows.ts";
import { findBox, readBoard } from "../../sheet/edit/read-board.ts";
import type { PlainArrow, Row } from "../../sheet/edit/sketch.ts";
import { applyLine } from "../../sheet/line/apply-line.ts";
import { cacheRow, queueSteps } from "../../sheet/line/reroute.ts";
import type { LinePlace } from "../../sheet/line/step-line.ts";
import { callsIn } from "../../sheet/trace/calls.ts";
import { fanOutOptions } from "./fan-out.ts";
import type { StepOption } from "./rank-options.ts";

const NEW_STORES = [
  ["cache", "Cache", "The data lives only in memory, as in Redis: fast, but lost in a crash."],
  ["kv", "Key-value store", "A NoSQL database that spreads rows over many machines."],
  ["object", "Object store", "Cheap storage for large files, such as S3."],
] as const;

/** The changes at a step that add boxes, or send several steps another way. */
export function reroutesAt(place: LinePlace): StepOption[] {
  const { text, diagram, dialect, at } = place;
  const options = fanOutOptions(place);
  const [call] = typeof at === "number" ? [] : callsIn(readBoard(text), [at]);
  if (call === undefined) return options;
  const { from, to, verb, rows, step } = call;
  for (const name of isStore(to) ? rows : []) {
    const row = { box: to.name, name };
    const [cache, cdn] = [freeName(text, "Cache"), freeName(text, "CDN")];
    if (verb === "read")
      options.push(
        caching({ ...place, text: addBox(text, cache, "cache") }, row, cache),
        {
          ...caching(place, row, from.name),
          detail: "Each machine keeps a local copy in its own memory.",
        },
        {
          ...caching({ ...place, text: addBox(text, cdn, "cdn") }, row, cdn),
          detail: "Servers near the users keep copies.",
        },
      );
    for (const [kind, noun, detail] of NEW_STORES.filter(([it]) => it !== to.kind)) {
      const box = freeName(text, noun);
      options.push({
        label: `Move ${name} to ${box}`,
        detail,
        edit: () => moveRow(addBox(text, box, kind), row, box, dialect),
      });
    }
  }
  if (verb === "send") options.push(...relaying("relay", place));
  else if (isLogic(from) && !isClient(to))
    options.push({
      label: "Hand this step to a queue and a worker",
      detail: "The request leaves a message, and a worker does the rest later, in the background.",
      edit: () => queueSteps(text, diagram, step),
    });
  return options;
}

/** What a drawn arrow can mean. A new step goes at the end of the place's request. */
export function arrowOptions(arrow: PlainArrow, place: Omit<LinePlace, "at">): StepOption[] {
  const { text, diagram, dialect } = place;
  const board = readBoard(text);
  const [from, to] = [findBox(board, arrow.from), findBox(board, arrow.to)];
  if (from === undefined || to === undefined) return [];
  const end = { ...place, at: diagram.steps.findLastIndex(({ isReply }) => !isReply) + 1 };
  const [head, held] = [`${from.name} -> ${to.name}:`, rowsIn(board, to.name, dialect)];
  const options: StepOption[] = [];
  for (const call of callsIn(board, diagram.steps)) {
    if (isStore(from) && call.to === to && call.verb === "send")
      return relaying(`${head} relay`, { ...place, at: call.step });
    const isNear = call.from === from || call.to === from || to.kind === "cdn";
    for (const name of isNear && call.to !== to ? call.rows : []) {
      const row = { box: call.to.name, name };
      if (call.verb === "read" && ["cache", "cdn"].includes(to.kind))
        options.push(caching(end, row, to.name));
      if (isStore(to))
        options.push({
          label: `Move ${name} to ${to.name}`,
          edit: () => moveRow(text, row, to.name, dialect),
        });
    }
  }
  const [verb] =
    isLogic(to) && !isBroker(from) && !isStore(from) ? ["call"] : operationsAt({ from, to });
  const lines = isAccess(verb)
    ? held.flatMap((it) => [`read ${it}`, `write ${it}`, `delete ${it}`])
    : [verb];
  const steps = lines.flatMap((line) => {
    const { result } = applyLine(`${head} ${line}`, end);
    return line && result ? { label: `Add the step “${line}”`, edit: () => result.text } : [];
  });
  return [...steps, ...new Map(options.map((it) => [it.label, it])).values()];
}

function caching({ text, dialect }: LinePlace, row: Row, cache: string): StepOption {
  return {
    label: `Keep a copy of ${row.name} in ${cache}`,
    detail: `Check the cache first, and read ${row.box} only on a miss.`,
    edit: () => cacheRow(text, row, cache, dialect),
  };
}

function relaying(line: string, place: LinePlace): StepOption[] {
  const { result } = applyLine(line, place);
  if (result === undefined) return [];
  const label = `Let ${result.at.from} send the message instead`;
  const detail = "The database passes on each change that it stores: change data capture.";
  return [
    {
      label,
      detail,
      keywords: "trigger outbox table log same transaction",
      edit: () => result.text,
    },
  ];
}
