import { MAX_COUNT } from "../../../content/model/input-limits.ts";
import type { DesignTask } from "../../definition/design-parts.ts";
import { type DesignParts, NO_DESIGN } from "../../document/read-design-parts.ts";
import type { Worksheet } from "../../document/parse-worksheet.ts";
import type { Subject } from "../calculate/amounts.ts";
import { FILE_BYTES } from "../../definition/capacities.ts";
import type { Box, Design, Hop, Path } from "../design.ts";
import { addWork } from "./add-work.ts";
import { BoxFinder } from "./box-finder.ts";
import { plainWords } from "./guess-kind.ts";
import { joinJobs } from "./join-jobs.ts";
import { PathTracer } from "./path-tracer.ts";
import { nameKey } from "./read-access.ts";
import { readAnswers } from "./read-answers.ts";
import { type Notes, readBoxes } from "./read-boxes.ts";
import { type Sequence, readSequences } from "./read-sequence.ts";
import type { Call, Step, Vocabulary } from "./read-steps.ts";
import { type CallsFor, resolveSteps } from "./resolve-steps.ts";
import { type SheetTables, sheetKeys } from "./sheet-keys.ts";

/** Reads a sheet's boxes, diagrams and answers. It never throws: what it cannot read is a problem. */
export function readDesign(subject: Subject, sheet: Worksheet): Design {
  const { system, task } = subject;
  const parts = sheet.design ?? NO_DESIGN;
  const notes: Notes = { problems: [], remarks: [] };
  const keys = sheetKeys(system, sheet);
  const table = readBoxes(parts.boxes, notes, task.regions?.count);
  const diagrams = diagramsOf(parts, task, notes);
  const tooLarge = sizeProblem(
    table,
    diagrams.flatMap(({ sequences }) => sequences),
  );
  if (tooLarge !== undefined)
    return { boxes: [], paths: [], answers: new Map(), keys, problems: [tooLarge], remarks: [] };
  const finder = new BoxFinder(table, notes);
  const calls = diagrams.map(({ sequences }) => sequences.flatMap((it) => callsOf(it, finder)));
  // An unknown box has been reported. Tracing around the gap would only add to that.
  const whole = calls.map((own) =>
    own.includes(undefined) ? [] : own.filter((call) => call !== undefined),
  );
  const steps = resolveSteps(
    diagrams.map(({ request }, at) => ({ calls: whole[at] ?? [], ...wantedBy(task, request) })),
    vocabularyOf(subject, keys, finder.boxes),
  );
  const paths = diagrams.map(({ request, line }, at): Path => {
    const hops = trace(whole[at] ?? [], steps, notes);
    const toClients = (whole[at] ?? []).filter(({ to }) => to.kind === "client");
    return { request, line, hops: addWork(hops, workOf(task, request)), toClients };
  });
  const answers = readAnswers(parts.questions, Object.keys(task.questions), notes.problems);
  return { boxes: finder.boxes, paths: joinJobs(paths, task.requests), answers, keys, ...notes };
}

interface Diagram extends Pick<Path, "request" | "line"> {
  readonly sequences: readonly Sequence[];
}

/** A diagram under a heading of the candidate's own is a job. */
function diagramsOf({ requests, jobs }: DesignParts, task: DesignTask, notes: Notes): Diagram[] {
  const ids = Object.keys(task.requests);
  const byRequest = new Map<string, Diagram>();
  const others = readSequences(jobs, notes.problems);
  for (const { name, line, lines } of requests) {
    const request = ids.find((id) => id.toLowerCase() === name.toLowerCase());
    const sequences = readSequences(lines, notes.problems);
    if (request === undefined) {
      const text = `"${name}" is none of ${ids.join(", ")}, so it was read as a background job`;
      if (sequences.length > 0) notes.remarks.push({ line, text });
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
    return { line: long.line, text: `a diagram has at most ${diagramSteps} steps` };
  if (sequences.length > designDiagrams)
    return {
      line: sequences[0]?.line ?? 1,
      text: `a design has at most ${designDiagrams} diagrams`,
    };
  if (table.length <= designBoxes && names.size <= 2 * designBoxes) return undefined;
  return { line: table[0]?.line ?? 1, text: `a design has at most ${designBoxes} boxes` };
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

/** Only the first problem of a diagram counts, since the later ones may follow from it. */
function trace(
  calls: readonly Call[],
  steps: ReadonlyMap<Call, Step[] | string>,
  { problems, remarks }: Notes,
): readonly Hop[] {
  const own: Notes = { problems: [], remarks };
  const tracer = new PathTracer(steps, own);
  for (const call of calls) tracer.add(call);
  problems.push(...own.problems.filter(({ text }, at) => at === 0 || text.startsWith("say what")));
  return tracer.hops;
}

function wantedBy({ requests }: DesignTask, id = ""): Omit<CallsFor, "calls"> {
  const { devices, ways = [], counts = {} } = requests[id] ?? {};
  return {
    wanted: [...new Set([...ways, counts].flatMap((way) => Object.keys(way)))].filter((step) =>
      /^(?:read|write) /.test(step),
    ),
    mayHold: devices !== undefined || ways.some((way) => "hold" in way),
  };
}

/** A request does only the work that its task knows of, whatever words its messages use. Work that it must not wait for has to be named. */
function workOf({ work, requests }: DesignTask, id: string | undefined): DesignTask["work"] {
  const request = id === undefined ? undefined : requests[id];
  if (request === undefined) return work;
  const steps = [...request.ways, request.counts].flatMap((way) => Object.keys(way));
  return Object.fromEntries(
    Object.entries(work).flatMap(([name, it]) => {
      if (steps.includes(`work ${name}`)) return [[name, it]];
      return `work ${name}` in request.neverWaitsFor ? [[name, { ...it, synonyms: [] }]] : [];
    }),
  );
}

function vocabularyOf(
  { system, task, amounts }: Subject,
  keys: SheetTables,
  boxes: readonly Box[],
): Vocabulary {
  const entries = Object.entries(task.data);
  const named = (
    namesOf: (data: DesignTask["data"][string], id: string) => (string | undefined)[],
  ): [string, string][] =>
    entries
      .toReversed()
      .flatMap(([id, data]) =>
        namesOf(data, id).flatMap((name): [string, string][] =>
          name === undefined ? [] : [[nameKey(name), id]],
        ),
      );
  const synonyms = ["provider", ...(task.provider?.synonyms ?? [])].map(plainWords);
  const isNamed = ({ name, kind }: Box): boolean =>
    kind === "external" && synonyms.some((word) => ` ${plainWords(name)}`.includes(` ${word}`));
  const hasNamed = boxes.some(isNamed);
  return {
    // Later names win: the listed ones over synonyms, and those over the names of tables.
    data: new Map([
      ...named(({ entity }) => [
        entity,
        ...(system.entities.find(({ id }) => id === entity)?.synonyms ?? []),
      ]),
      ...named(({ entity = "" }) => [keys.tableNames.get(entity)]),
      ...named((data) => data.synonyms),
      ...named((_, id) => [id]),
    ]),
    index: entries.find(([, { needs }]) => needs?.kinds.includes("search"))?.[0],
    files: entries.filter(([, { size }]) => amounts(size).value >= FILE_BYTES).map(([id]) => id),
    listed: entries.map(([id]) => id),
    isProvider: (box) => (hasNamed ? isNamed(box) : !/\bdns\b/i.test(box.name)),
  };
}
