import { parseMessage } from "../../../designs/sheet/drawing/step-label.ts";
import { addJob, removeStep } from "../../../designs/sheet/edit/edit-steps.ts";
import {
  diagramNow,
  readBoard,
  type Diagram,
  type Step,
} from "../../../designs/sheet/edit/read-board.ts";
import { applyLine } from "../../../designs/sheet/line/apply-line.ts";
import { completeLine } from "../../../designs/sheet/line/complete-line.ts";
import { lineNotesText } from "../../../designs/sheet/line/line-notes.ts";
import { ARROW } from "../../../designs/sheet/line/read-line.ts";
import {
  type LinePlace,
  lineOf,
  printLine,
  PLACEHOLDER,
} from "../../../designs/sheet/line/step-line.ts";
import { translateLine } from "../../../designs/sheet/line/translate-line.ts";
import { PHRASES } from "../../../designs/sheet/phrases/phrase-table.ts";
import { swapSteps } from "../../../designs/sheet/trace/move-step.ts";
import { meaningfulWords } from "../../../designs/text/filler-words.ts";
import { type OpenEntry, stepInQuestion } from "../challenges/open-entry.ts";
import type { OwnDesign } from "../own-design.ts";
import { sentences } from "../probes/spoken-words.ts";

/** How a line was read. */
export interface DesignChange {
  /** The changed worksheet. Undefined if the line cannot be applied, and `reading` says why. */
  readonly text?: string;
  readonly reading: string;
}

/** `3: with a lock`, `after 3: read seats`, `remove 3` and `move 3 to 2`. */
const NUMBERED = /^(?:(after|before) )?(?:step )?(\d+): *(.+)/i;
const REARRANGING = /^(?:remove (\d+)|move (\d+) to (\d+))$/i;
/** `100:1 reads to writes` names no step. */
const RATIO = /^\d+:\d/;
const MAX_OFFERS = 3;

/** Reads a change to the listed request, or to the request or job whose ID starts the line. */
export function readStepChange(
  open: OpenEntry,
  line: string,
  listedId: string | undefined,
): DesignChange | undefined {
  const { design, item } = open;
  const [, jobStep] = /^job: *(.+)/i.exec(line) ?? [];
  if (jobStep !== undefined) return withNewJob(design, jobStep);
  const { diagrams } = readBoard(design.text);
  const named = diagrams.find(
    ({ id }) => line.startsWith(id) && /^(?::| (?:[a-z]+ ){0,2}\d)/i.test(line.slice(id.length)),
  );
  const diagram = named ?? diagrams.find(({ id }) => id === listedId);
  if (diagram === undefined) return undefined;
  const typed = line.slice(named?.id.length).replace(/^:? */, "");
  const asks = item?.findings.find((it) => it.line === item.line)?.asks;
  const placeAt = (at: Step | number): LinePlace => ({
    ...linePlace(design, diagram, at),
    ...(typeof at !== "number" &&
      at.line === item?.line && { part: asks?.part, asked: asks?.attribute }),
  });

  const [, side, numbered, words] = NUMBERED.exec(typed) ?? [];
  const [, removed, moved, target] = REARRANGING.exec(typed) ?? [];
  const index = Number(numbered ?? removed ?? moved) - 1;
  if (Number.isNaN(index)) {
    const isNewStep = (named !== undefined || typed.includes(":")) && ARROW.test(typed);
    if (isNewStep)
      return applied(
        typed,
        placeAt(diagram.steps.length - Number(diagram.steps.at(-1)?.isReply === true)),
      );
    const askedLine = named === undefined ? stepInQuestion(open).step?.line : undefined;
    const asked = diagram.steps.find((it) => it.line === askedLine);
    return asked && barePhrase(typed, placeAt(asked));
  }
  const step = diagram.steps[index];
  if (step === undefined) return { reading: `There is no step ${index + 1}.` };
  if (words !== undefined)
    return applied(words, placeAt(side === undefined ? step : index + Number(/after/i.test(side))));
  if (moved !== undefined) return withStepMoved(placeAt(step), index, Number(target) - 1);
  return {
    text: removeStep(design.text, step),
    reading: `I removed ${stepText(placeAt(step), step)}.`,
  };
}

/** Offers a line that names a step by its number alone for each request that has such a step. */
export function askForRequest(design: OwnDesign, line: string): string | undefined {
  if (RATIO.test(line) || (!NUMBERED.test(line) && !REARRANGING.test(line))) return undefined;
  const number = Number(/\d+/.exec(line));
  const drawn = readBoard(design.text).diagrams.filter(({ steps }) => steps.length >= number);
  if (drawn.length === 0) return undefined;
  const lines = drawn.map(({ id }) => `${id} ${line}`);
  return ["To change a step, begin with the ID of its request:", ...lines].join("\n");
}

/** A request's steps with the numbers that a change refers to. */
export function numberedSteps(design: OwnDesign, diagram: Diagram): string[] {
  return diagram.steps.map(
    (step, at) => `${at + 1}: ${stepText(linePlace(design, diagram, step), step)}`,
  );
}

function linePlace({ text, subject }: OwnDesign, diagram: Diagram, at: Step | number): LinePlace {
  return { text, subject, dialect: subject.format.dialect, diagram, at };
}

function stepText(place: LinePlace, { from, to }: Step): string {
  return `${from} -> ${to}: ${printLine(lineOf(place))}`;
}

/** Without a step's number, words are applied only if all of them are read. Prose at most gets an offer. */
function barePhrase(typed: string, place: LinePlace): DesignChange | undefined {
  const { result, notes } = translateLine(typed, place);
  const isGuess = notes.some(({ rule }) =>
    ["left-out", "comment", "new-step", "new-data"].includes(rule),
  );
  const opening = typed.toLowerCase().split(" ").slice(0, 2).join(" ");
  const startsAsPhrase = PHRASES.some(({ text }) => text.startsWith(`${opening} {`));
  // One word, such as "still" or "already", can be a technique's term by accident.
  const isWhole =
    applyLine(typed, place).result !== undefined || (!isGuess && meaningfulWords(typed).length > 1);
  if (result !== undefined && (isWhole || startsAsPhrase)) return applied(typed, place);
  const offers = offersFor(typed, place, true);
  return offers === undefined ? undefined : { reading: offers };
}

function applied(typed: string, place: LinePlace): DesignChange {
  const { result, notes, draft } = translateAdding(typed, place);
  if (draft !== undefined || PLACEHOLDER.test(typed))
    return { reading: `Fill in the blank, and type it again: ${draft ?? typed}` };
  if (result === undefined)
    return { reading: sentences(lineNotesText(notes), offersFor(typed, place, false)) };
  return {
    text: result.text,
    reading: sentences(`I read that as ${stepText(result, result.at)}.`, lineNotesText(notes)),
  };
}

/** The terminal has no editor that holds the step, so own words add to a step. Only a line in phrases replaces it. */
function translateAdding(typed: string, place: LinePlace): ReturnType<typeof translateLine> {
  const read = translateLine(typed, place);
  const hasRemoved = read.notes.some(({ rule }) => rule === "removed");
  if (read.result === undefined || !hasRemoved || applyLine(typed, place).result) return read;
  const [old, now] = [lineOf(place), lineOf(read.result)];
  const [added, second] = now.parts;
  const part = old.parts.find(({ verb, data }) => verb === added?.verb && data === added.data);
  if (added === undefined || part === undefined || second !== undefined) return read;
  if (added.attributes.has("guard")) part.attributes.delete("column");
  for (const [name, value] of added.attributes) part.attributes.set(name, value);
  for (const [name, value] of now.timing) old.timing.set(name, value);
  const { from, to, text } = read.result.at;
  const { result, notes } = applyLine(
    `${from} -> ${to}: ${printLine(old)} [] ${parseMessage(text).comment}`,
    place,
  );
  const unread = read.notes.filter(({ rule }) => rule === "left-out");
  return result === undefined
    ? read
    : { result, notes: [...notes.filter(({ rule }) => rule !== "comment"), ...unread] };
}

/** The phrases that are nearest to the typed words. Listing all phrases for the question would give the fix away. */
function offersFor(typed: string, place: LinePlace, needsTerm: boolean): string | undefined {
  const { diagram, at } = place;
  const start = typeof at === "number" ? "" : `${diagram.id} ${diagram.steps.indexOf(at) + 1}: `;
  const near = completeLine(typed, { ...place, asked: undefined }).filter(
    ({ terms = [] }) => !needsTerm || terms.length > 0,
  );
  const lines = near.slice(0, MAX_OFFERS).map(({ line }) => start + line);
  return lines.length === 0
    ? undefined
    : ["If you mean one of these, type it:", ...lines].join("\n");
}

function withNewJob(design: OwnDesign, firstStep: string): DesignChange | undefined {
  for (const text of [design.text, addJob(design.text)]) {
    const job = readBoard(text).diagrams.find(({ isJob, steps }) => isJob && steps.length === 0);
    if (job === undefined) continue;
    const change = applied(firstStep, { ...linePlace(design, job, 0), text });
    return {
      ...change,
      reading: sentences(change.reading, change.text && `Begin its next step with “${job.id}:”.`),
    };
  }
  return undefined;
}

function withStepMoved(
  { text: before, diagram, dialect }: LinePlace,
  from: number,
  to: number,
): DesignChange {
  let text = before;
  for (let at = from; at !== to; at += Math.sign(to - from)) {
    const swapped = swapSteps(text, diagramNow(text, diagram), to < from ? at - 1 : at, dialect);
    if (swapped === text) return { reading: "That step cannot move there." };
    text = swapped;
  }
  return { text, reading: `Step ${from + 1} is now step ${to + 1}.` };
}
