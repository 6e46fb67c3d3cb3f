import { MAX_COUNT } from "../../../model/input-limits.ts";
import type { Box, Design, Path } from "../../model/design.ts";
import type { Assignment } from "../../problem/assignment.ts";
import type { DesignTask } from "../../problem/design-parts.ts";
import { hasFact, productsOf } from "../../problem/products.ts";
import type { DesignParts } from "../document/read-design-parts.ts";
import { BoxFinder } from "./box-finder.ts";
import type { Call, Diagram } from "./call.ts";
import { type Notes, readBoxes } from "./read-boxes.ts";
import { readSequences, type Sequence } from "./read-sequence.ts";
import { splitAtTimers } from "./split-timers.ts";
import { guessKind } from "./guess-kind.ts";
import { CAPACITIES } from "../../problem/capacities.ts";

/** The boxes and arrows of a design, before any message has been read. */
export interface Drawing {
  readonly boxes: readonly Box[];
  readonly diagrams: readonly Diagram[];
}

export function readDrawing(parts: DesignParts, { task }: Assignment, notes: Notes): Drawing {
  // Read nothing if a line was too long. Grading without that line would grade a different design.
  if (parts.overlong !== undefined) {
    const params = { maxLength: MAX_COUNT.worksheetLineCharacters };
    for (const line of parts.overlong)
      notes.problems.push({ line, rule: "design-line-too-long", params });
    return { boxes: [], diagrams: [] };
  }
  // One box past the limit is enough to refuse the table.
  const table = readBoxes(parts.boxes, notes, task.regions?.count, MAX_COUNT.designBoxes + 1);
  const sections = sectionsOf(parts, task, notes);
  const tooLarge = sizeProblem(
    table,
    sections.flatMap(({ sequences }) => sequences),
  );
  if (tooLarge !== undefined) {
    notes.problems.splice(0, Infinity, tooLarge);
    return { boxes: [], diagrams: [] };
  }
  const finder = new BoxFinder(table, notes, parts);
  const diagrams = sections.flatMap(({ request, line, sequences }) => {
    const calls = sequences.flatMap((it) => callsOf(it, finder));
    // Drop a diagram with an unresolved box. That is already reported, and tracing would cause follow-up errors.
    const drawn = calls.every((call) => call !== undefined) ? calls : [];
    return splitAtTimers({
      request,
      line,
      calls: drawn,
      notes: sequences.flatMap((it) => it.notes),
    });
  });
  const withKinds = mapBoxes({ boxes: finder.boxes, diagrams }, (box, calls) => {
    if (callsServices(box, calls)) return asWorker(box, notes);
    return isUnknownStore(box, calls) ? asStore(box) : box;
  });
  return mapBoxes(withKinds, (box, calls) =>
    box.isGuessed ? box : { ...box, technology: readTechnology(box, calls, notes) },
  );
}

/** Returns a drawing with each box replaced, in its calls too. */
function mapBoxes(
  { boxes, diagrams }: Drawing,
  change: (box: Box, calls: readonly Call[]) => Box,
): Drawing {
  const calls = diagrams.flatMap((diagram) => diagram.calls);
  const changed = new Map(boxes.map((box) => [box, change(box, calls)]));
  if (boxes.every((box) => changed.get(box) === box)) return { boxes, diagrams };
  const relink = (call: Call): Call => ({
    ...call,
    from: changed.get(call.from) ?? call.from,
    to: changed.get(call.to) ?? call.to,
  });
  return {
    boxes: [...changed.values()],
    diagrams: diagrams.map((diagram) => ({ ...diagram, calls: diagram.calls.map(relink) })),
  };
}

interface Section extends Pick<Path, "request" | "line"> {
  readonly sequences: readonly Sequence[];
}

/** Groups the diagrams by request. A diagram under an unknown heading counts as a background job. */
function sectionsOf({ requests, jobs }: DesignParts, task: DesignTask, notes: Notes): Section[] {
  const ids = Object.keys(task.requests);
  const byRequest = new Map<string, Section>();
  const others = readSequences(jobs, notes);
  for (const { name, line, lines } of requests) {
    const request = ids.find((id) => id.toLowerCase() === name.toLowerCase());
    const sequences = readSequences(lines, notes);
    if (request === undefined) {
      const params = { heading: name, requests: ids };
      if (sequences.length > 0) notes.remarks.push({ line, rule: "request-read-as-job", params });
      others.push(...sequences);
    } else {
      const before = byRequest.get(request) ?? { request, line, sequences: [] };
      byRequest.set(request, { ...before, sequences: [...before.sequences, ...sequences] });
    }
  }
  const asJobs = others.map((it) => ({ request: undefined, line: it.line, sequences: [it] }));
  return [...byRequest.values(), ...asJobs];
}

function sizeProblem(
  table: readonly Box[],
  sequences: readonly Sequence[],
): Design["problems"][0] | undefined {
  const { designBoxes, designDiagrams, diagramSteps } = MAX_COUNT;
  const names = new Set(
    sequences.flatMap(({ messages }) => messages.flatMap(({ from, to }) => [from, to])),
  );
  const long = sequences.find(({ messages }) => messages.length > diagramSteps);
  if (long !== undefined)
    return { line: long.line, rule: "too-many-steps", params: { max: diagramSteps } };
  if (sequences.length > designDiagrams)
    return {
      line: sequences[0]?.line ?? 1,
      rule: "too-many-diagrams",
      params: { max: designDiagrams },
    };
  if (table.length <= designBoxes && names.size <= 2 * designBoxes) return undefined;
  return { line: table[0]?.line ?? 1, rule: "too-many-boxes", params: { max: designBoxes } };
}

function callsOf({ participants, messages }: Sequence, finder: BoxFinder): (Call | undefined)[] {
  return messages.map((message) => {
    const [from, to] = [message.from, message.to].map((id) => {
      const { label = id, isActor = false } = participants.get(id) ?? {};
      return finder.find(id, label, isActor, message.line);
    });
    return from && to && { ...message, from, to };
  });
}

/** Whether a workflow engine, a queue by default, is drawn as making synchronous calls and no queue operations. */
function callsServices(box: Box, calls: readonly Call[]): boolean {
  if (box.kind !== "queue" || !hasFact(box, "workflowEngine") || /queue/i.test(box.product ?? ""))
    return false;
  const own = calls.filter(({ from, to }) => from === box || to === box);
  // Ignore the engine's messages to and from another queue. They do not show that the engine itself is used as a queue.
  const asQueue = own.filter(({ from, to }) => from.kind !== to.kind);
  return (
    own.some(({ from, arrow }) => from === box && arrow === "solid") &&
    !asQueue.some(({ text }) => /^(?:send|relay|deliver|ack)\b/.test(text))
  );
}

/** Returns a queue as a worker with the same number of machines, and updates the remark on its kind. */
function asWorker(box: Box, { remarks }: Notes): Box {
  const kind = "worker";
  const copies = box.shards === undefined ? undefined : box.shards * (box.copies ?? 1);
  for (const [at, remark] of remarks.entries())
    if (remark.rule === "box-kind-read-as" && remark.params.box === box.name)
      remarks[at] = { ...remark, params: { ...remark.params, kind } };
  return { ...box, kind, capacity: CAPACITIES[kind], shards: 1, copies };
}

/** Whether a box of unknown kind is used like a store: other boxes read or write it, and it makes no calls. */
function isUnknownStore(box: Box, calls: readonly Call[]): boolean {
  if (!box.isGuessed || box.kind !== "service") return false;
  if (guessKind(`${box.name} ${box.product ?? ""}`) !== undefined) return false;
  return (
    calls.some(({ to, text }) => to === box && /^(?:read|write|delete) /.test(text)) &&
    !calls.some(({ from, arrow }) => from === box && arrow !== "dotted")
  );
}

/** Treats a box as a key-value store until the user confirms its kind. */
function asStore(box: Box): Box {
  return { ...box, kind: "kv", capacity: CAPACITIES.kv, shards: undefined, copies: undefined };
}

/**
 * Returns the text from which kata infers a box's capabilities: usually its kind cell. The box's name is added only if
 * it is a product of the stated kind, as in `| Spanner | sql |`. A name alone never makes a box a workflow engine.
 */
function readTechnology(box: Box, calls: readonly Call[], { remarks }: Notes): string {
  const { name, kind, line, product = "" } = box;
  // A box that receives client requests is a plain server even if it is called a workflow
  // engine, because no caller has given it a workflow to store.
  const servesClients = calls.some(
    ({ from, to }) => to === box && (from.kind === "client" || from.kind === "balancer"),
  );
  if (servesClients && hasFact(box, "workflowEngine")) return kind;
  if (productsOf({ name: product }).length > 0) return product;
  if (hasFact(box, "workflowEngine")) {
    const phrases = [`| ${name} | workflow engine |`];
    remarks.push({ line, rule: "phrase-suggested", params: { phrases } });
    return product;
  }
  return productsOf({ name }).some((it) => it.kind === kind) ? `${name} ${product}` : product;
}
