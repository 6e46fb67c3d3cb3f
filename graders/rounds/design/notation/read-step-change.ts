import { addJob, removeStep } from "../../../designs/sheet/edit/edit-steps.ts";
import {
  diagramNow,
  readBoard,
  type Diagram,
  type Step,
} from "../../../designs/sheet/edit/read-board.ts";
import { type AppliedLine, applyLine } from "../../../designs/sheet/line/apply-line.ts";
import { completeLine, inStandardForm } from "../../../designs/sheet/line/complete-line.ts";
import { phrasesFor, unreadIn } from "../../../designs/sheet/line/search-line.ts";
import { ignoredText, lineNotesText } from "../../../designs/sheet/line/line-notes.ts";
import { ARROW } from "../../../designs/sheet/line/find-ends.ts";
import { type LinePlace, lineOf, printLine } from "../../../designs/sheet/line/step-line.ts";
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
const MAX_SEARCH_HITS = 3;
const MAX_READINGS = 8;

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
  return { text, subject, dialect: subject.format.dialect, diagram, at, keepsClauses: true };
}

function stepText(place: LinePlace, { from, to }: Step): string {
  return `${from} -> ${to}: ${printLine(lineOf(place))}`;
}

/** Without a step's number, words are applied only if all of them are read. Prose at most gets an offer. */
function barePhrase(typed: string, place: LinePlace): DesignChange | undefined {
  const { result, notes, ignored } = applyLine(typed, place);
  const isWhole = result !== undefined && meaningfulWords(ignored.join(" ")).length === 0;
  const isOtherStep = notes.some(({ rule }) => rule === "new-data");
  const saysNothing = ignored.length > 0 && notes.some(({ rule }) => rule === "unchanged");
  if (isWhole && !isOtherStep && !saysNothing) return applied(typed, place);
  const offers = offersText(searchHits(typed, place, true), place);
  return offers === undefined ? undefined : { reading: offers };
}

function applied(typed: string, place: LinePlace): DesignChange {
  const line = applyLine(typed, place);
  const { result, notes, ignored } = line;
  if (result === undefined) return refused(lineNotesText(notes), typed, line, place);
  // A change in an interview is an answer, so words that would only be a comment are asked about.
  if (ignored.length > 0 && notes.some(({ rule }) => rule === "unchanged"))
    return refused(`kata reads no change in “${ignored.join(" … ")}”.`, typed, line, place);
  return {
    text: result.text,
    reading: sentences(
      `I read that as ${stepText(result, result.at)}.`,
      ignoredText(ignored),
      lineNotesText(notes),
    ),
  };
}

function refused(
  why: string,
  typed: string,
  { offers }: AppliedLine,
  place: LinePlace,
): DesignChange {
  // A reading's meaning stands where its comment would, so that the whole line can be typed.
  const readings = offers
    .slice(0, MAX_READINGS)
    .map(({ line, detail }) => line.replace(/ \/\/ [^;]*/, "") + (detail ? ` // ${detail}` : ""));
  const lines = readings.length > 0 ? readings : searchHits(typed, place, false);
  return { reading: sentences(why, offersText(lines, place)) };
}

/** The phrases that are nearest to the typed words. Listing all phrases for the question would give the fix away. */
function searchHits(typed: string, place: LinePlace, needsTerm: boolean): string[] {
  const unasked = { ...place, asked: undefined };
  const near = needsTerm
    ? phrasesFor(typed, unreadIn(typed, unasked), unasked).filter(({ terms }) => terms?.length)
    : completeLine(typed, unasked);
  return near.slice(0, MAX_SEARCH_HITS).map(({ line }) => inStandardForm(line, place));
}

function offersText(lines: readonly string[], { diagram, at }: LinePlace): string | undefined {
  if (lines.length === 0) return undefined;
  const position =
    typeof at !== "number"
      ? ` ${diagram.steps.indexOf(at) + 1}`
      : at > 0
        ? ` after ${at}`
        : diagram.steps.length > 0
          ? " before 1"
          : "";
  const start = `${diagram.id}${position}: `;
  return ["If you mean one of these, type it:", ...lines.map((it) => start + it)].join("\n");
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
