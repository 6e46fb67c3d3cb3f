import type { OpenItem } from "../../../designs/advice/agenda/open-items.ts";
import { addJob, removeStep } from "../../../editor/edit/edit-steps.ts";
import {
  diagramNow,
  readBoard,
  type Diagram,
  type BoardStep,
} from "../../../designs/syntax/board/read-board.ts";
import { type AppliedLine, applyLine } from "../../../editor/line/apply-line.ts";
import { ignoredText, lineNotesText, refusalText } from "../../../editor/line/line-notes.ts";
import { ARROW } from "../../../editor/line/find-ends.ts";
import { type LinePlace, lineText } from "../../../editor/line/step-line.ts";
import { swapSteps } from "../../../editor/trace/move-step.ts";
import { meaningfulWords } from "../../../designs/text/filler-words.ts";
import { type OpenEntry, stepInQuestion } from "../challenges/open-entry.ts";
import { dataToState } from "../challenges/statement-question.ts";
import type { OwnDesign } from "../own-design.ts";
import { sentences } from "../probes/spoken-words.ts";
import { clauseNames, namedClauseOptions } from "./clause-menu.ts";
import { withRestOfStep } from "./with-rest-of-step.ts";

/** How a line was read. */
export interface DesignChange {
  /** The changed worksheet. Undefined if the line cannot be applied, and `reading` says why. */
  readonly text?: string;
  readonly reading: string;
}

/** `3: with a lock`, `after 3: read seats`, `remove 3` and `move 3 to 2`. */
const NUMBERED = /^(?:(after|before) )?(?:step )?(\d+): *(.+)/i;
const REARRANGING = /^(?:remove (\d+)|move (\d+) to (\d+))$/i;
/** The start of a statement. If one is asked for, kata says why it cannot read such a line, rather than keep it as a note. */
const STATEMENT =
  /^(?:update|insert|upsert|delete|select|write|read|set|setnx|get|del|incr|decr) /i;
/** Matches a ratio such as `100:1 reads to writes`, which is not a step number. */
const RATIO = /^\d+:\d/;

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
  const placeAt = (at: BoardStep | number): LinePlace => ({
    ...linePlace(design, diagram, at),
    ...(typeof at !== "number" && at.line === item?.line && { part: asks?.part }),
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
    if (asked === undefined) return undefined;
    return givenStatement(item, typed, placeAt(asked), asked) ?? barePhrase(typed, placeAt(asked));
  }
  const step = diagram.steps[index];
  if (step === undefined) return { reading: `There is no step ${index + 1}.` };
  if (words !== undefined)
    return side === undefined
      ? (givenStatement(item, words, placeAt(step), step) ?? applied(words, placeAt(step)))
      : applied(words, placeAt(index + Number(/after/i.test(side))));
  if (moved !== undefined) return withStepMoved(placeAt(step), index, Number(target) - 1);
  return {
    text: removeStep(design.text, step),
    reading: `I removed ${stepText(placeAt(step), step)}.`,
  };
}

/** If a line names a step by number only, suggests it prefixed with the ID of each request that has that step. */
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

function linePlace(
  { text, subject }: OwnDesign,
  diagram: Diagram,
  at: BoardStep | number,
): LinePlace {
  return { text, subject, diagram, at, keepsClauses: true };
}

function stepText(place: LinePlace, { from, to }: BoardStep): string {
  return `${from} -> ${to}: ${lineText(place)}`;
}

/** Applies the statement that the item asks for. Undefined if the line is no statement, or is for another step. */
function givenStatement(
  item: OpenItem | undefined,
  typed: string,
  place: LinePlace,
  step: BoardStep,
): DesignChange | undefined {
  const data = dataToState(item);
  if (data === undefined || item?.line !== step.line || !STATEMENT.test(typed)) return undefined;
  const change = applied(withRestOfStep(typed, data, place, step), place);
  if (change.text !== undefined) return change;
  const { result, notes } = applyLine(typed, place);
  return result === undefined ? { reading: refusalText(notes) } : applied(typed, place);
}

/** Applies a phrase typed without a step number, but only if all of its words are understood. */
function barePhrase(typed: string, place: LinePlace): DesignChange | undefined {
  const { result, notes, ignored } = applyLine(typed, place);
  const isWhole = result !== undefined && meaningfulWords(ignored.join(" ")).length === 0;
  const isOtherStep = notes.some(({ rule }) => rule === "new-data");
  const saysNothing = ignored.length > 0 && notes.some(({ rule }) => rule === "unchanged");
  return isWhole && !isOtherStep && !saysNothing ? applied(typed, place) : undefined;
}

function applied(typed: string, place: LinePlace): DesignChange {
  const options = namedClauseOptions(typed, place);
  if (options !== undefined) return { reading: options };
  const line = applyLine(typed, place);
  const { result, notes, ignored } = line;
  if (result === undefined) return refused(refusalText(notes), line, place);
  // Reject words that would only become a comment, since a change in an interview is meant as an answer.
  if (ignored.length > 0 && notes.some(({ rule }) => rule === "unchanged"))
    return refused(`kata reads no change in “${ignored.join(" … ")}”.`, line, place);
  return {
    text: result.text,
    reading: sentences(
      `I read that as ${stepText(result, result.at)}.`,
      ignoredText(ignored),
      lineNotesText(notes),
    ),
  };
}

/**
 * A rejection that suggests lines to type, or else lists the step's clauses. Suggests nothing for words that kata
 * did not understand, since that would be a guess.
 */
function refused(why: string, { notes, offers }: AppliedLine, place: LinePlace): DesignChange {
  const lines = notes[0]?.rule === "doubt" ? [] : offers.map(({ line }) => line);
  return { reading: sentences(why, offersText(lines, place) ?? clauseNames(place)) };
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
  { text: before, diagram }: LinePlace,
  from: number,
  to: number,
): DesignChange {
  let text = before;
  for (let at = from; at !== to; at += Math.sign(to - from)) {
    const swapped = swapSteps(text, diagramNow(text, diagram), to < from ? at - 1 : at);
    if (swapped === text) return { reading: "That step cannot move there." };
    text = swapped;
  }
  return { text, reading: `Step ${from + 1} is now step ${to + 1}.` };
}
