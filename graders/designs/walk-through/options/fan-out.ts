import { dropAbandonedArrows } from "../../sheet/edit/abandoned-arrows.ts";
import { isLogic } from "../../sheet/edit/box-roles.ts";
import { addBox, freeName } from "../../sheet/edit/edit-boxes.ts";
import { addStep, changeStep, removeStep } from "../../sheet/edit/edit-steps.ts";
import { type Diagram, diagramNow, readBoard } from "../../sheet/edit/read-board.ts";
import { applyLine } from "../../sheet/line/apply-line.ts";
import { queueSteps } from "../../sheet/line/reroute.ts";
import type { LinePlace } from "../../sheet/line/step-line.ts";
import { callsIn, type TracedCall } from "../../sheet/trace/calls.ts";
import type { StepOption } from "./rank-options.ts";

/** Data that one request can prepare, and so spare another request some reads. */
interface Prepared {
  readonly data: string;
  readonly reader: Diagram;
  readonly writer: Diagram;
  /** The steps of the reader's other ways, such as `read follows`. */
  readonly spared: readonly string[];
  /** The steps that find out whose copies to write. */
  readonly lookups: readonly string[];
}

/** The ways to move work between the request that reads a result and the request that changes it. */
export function fanOutOptions(place: LinePlace): StepOption[] {
  const { text, subject } = place;
  return preparedAt(place).flatMap((prepared): StepOption | [] => {
    const { data, reader, writer, spared, lookups } = prepared;
    const [reading, writing] = [reader, writer].map(({ id }) => subject.task.requests[id]?.label);
    const isOnDemand = callsOf(text, reader, spared).length > 0;
    if (callsOf(text, writer, [`write ${data}`]).length === 0)
      return isOnDemand
        ? {
            data,
            label: `Precompute ${data}`,
            detail: `After “${writing}”, a worker updates ${data} in a new store. “${reading}” then reads the finished result.`,
            keywords:
              "cache whole ready build prepare advance ahead add push user follower list fan-out write",
            edit: () => precompute(text, prepared),
          }
        : [];
    return callsOf(text, writer, lookups).length === 0
      ? []
      : {
          data,
          label: `Skip ${data} for the biggest accounts`,
          detail: `“${reading}” fetches their items and merges them in: hybrid fan-out.`,
          keywords: "celebrity famous popular star many followers except not push pull",
          edit: () => fetchOnRead(place, prepared),
        };
  });
}

function preparedAt({ text, diagram, subject: { task } }: LinePlace): Prepared[] {
  const { diagrams } = readBoard(text);
  const found: Prepared[] = [];
  for (const reader of diagrams)
    for (const [data, { writtenBy, loss }] of Object.entries(task.data)) {
      const ways = task.requests[reader.id]?.ways.map((it) => Object.keys(it)) ?? [];
      const way = ways.find((it) => it.includes(`read ${data}`));
      const writer = diagrams.find((it) => it !== reader && writtenBy.includes(it.id));
      if (!way || !writer || loss !== "rebuilt" || ![reader.id, writer.id].includes(diagram.id))
        continue;
      const spared = ways.flat().filter((it) => it.startsWith("read ") && !way.includes(it));
      const before =
        task.requests[writer.id]?.order.filter(({ next }) => next === `write ${data}`) ?? [];
      found.push({ data, reader, writer, spared, lookups: before.map(({ first }) => first) });
    }
  return found;
}

function precompute(text: string, { data, reader, writer, spared, lookups }: Prepared): string {
  const store = freeName(text, `Precomputed ${data}`);
  const [first, ...others] = callsOf(text, reader, spared);
  const from = callsIn(readBoard(text), writer.steps).findLast((it) => isLogic(it.from))?.from.name;
  if (first === undefined || from === undefined) return text;
  let result = changeStep(text, reader, first.step, { to: store, text: `read ${data}` });
  for (const { step } of others.toReversed()) result = removeStep(result, step);
  const end = writer.steps.findLastIndex(({ isReply }) => !isReply);
  const added = [
    ...callsOf(text, reader, lookups)
      .slice(-1)
      .map(({ step }) => step),
    { to: store, text: `write ${data}` },
  ];
  for (const [at, step] of added.entries()) {
    const now = diagramNow(result, writer);
    result = addStep(result, now, { ...step, from, arrow: "solid" }, now.steps[end + at]);
  }
  result = addBox(result, store, "cache");
  const now = diagramNow(result, writer);
  const start = now.steps[end + 1];
  return dropAbandonedArrows(text, start ? queueSteps(result, now, start) : result);
}

function fetchOnRead(place: LinePlace, { data, reader, writer, lookups }: Prepared): string {
  const { text } = place;
  const [write] = callsOf(text, writer, [`write ${data}`]);
  const [read] = callsOf(text, reader, [`read ${data}`]);
  const [lookup] = callsOf(text, writer, lookups);
  if (!write || !read || !lookup) return text;
  const atWrite = { ...place, diagram: writer, at: write.step, part: write.rows.indexOf(data) };
  const skipped = applyLine("[except=largest]", atWrite).result?.text ?? text;
  if (callsOf(text, reader, lookups).length > 0) return skipped;
  const now = diagramNow(skipped, reader);
  return addStep(
    skipped,
    now,
    { ...read.step, to: lookup.to.name, text: `read ${lookup.rows[0]}` },
    now.steps[reader.steps.indexOf(read.step)],
  );
}

function callsOf(text: string, { steps }: Diagram, operations: readonly string[]): TracedCall[] {
  return callsIn(readBoard(text), steps).filter(({ verb, rows }) =>
    rows.some((row) => operations.includes(`${verb} ${row}`)),
  );
}
