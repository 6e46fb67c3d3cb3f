import { withoutComment } from "../../designs/syntax/writer/edit-statements.ts";
import { labelWith, partText } from "../edit/edit-label.ts";
import { addStepBeside, changeStep, removeStep } from "../edit/edit-steps.ts";
import { checksBelow } from "../edit/step-checks.ts";
import { findBox, readBoard, type BoardStep } from "../../designs/syntax/board/read-board.ts";
import { addClauses, withoutDerivedGuard } from "../line/add-clauses.ts";
import { type AppliedLine, applyReadLine, placeIn } from "../line/apply-line.ts";
import { lineOf, type LinePart, readingAt, type StepLine } from "../line/step-line.ts";
import type { StepPlace } from "../line/write-label.ts";
import type { Pairs } from "../../designs/syntax/reader/brackets.ts";
import { printPart } from "../../designs/syntax/writer/print-step.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import { setReplyNote } from "./change-reply.ts";
import { clausesFor } from "./clause-options.ts";
import type { Clause } from "./clause-table.ts";
import { followsCommit } from "./ended-transaction.ts";
import { inlineNoteOf, sentenceOf } from "./sentence.ts";
import { partOfVerb, verbOfPart } from "./verbs.ts";

/*
 * Editor actions that change one step. They parse no text, so each does exactly what the user
 * picked. `place.part` is the index of the operation to change within the step.
 */

/** A new caller, target or note for a step. An omitted field keeps its current value. */
interface Ends {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly note?: string;
}

/** The operations that a user can mark as committing together with a step in another box. */
const COMMITTED: readonly string[] = ["write", "delete", "send", "call"];

/** Fills in a clause, or removes it if `pairs` is empty. */
export function setClause(place: StepPlace, clause: Clause, pairs: Pairs): AppliedLine {
  const line = lineOf(place);
  const part = partAt(line, place);
  if (clause.isTiming) {
    line.timing.delete(clause.attribute);
    return writeStep(place, { ...line, timing: new Map([...line.timing, ...pairs]) });
  }
  const { attributes } = ["set", "where", "if"].includes(clause.attribute)
    ? withoutDerivedGuard(part)
    : part;
  const ownerOfColumn = attributes.get("key") === "caller" ? "key" : "guard";
  if (clause.attribute === ownerOfColumn) attributes.delete("column");
  attributes.delete(clause.attribute);
  const parts = line.parts.with(place.part ?? 0, { ...part, attributes });
  const added = { parts: [{ ...part, attributes: new Map(pairs) }], timing: new Map() };
  return writeStep(place, addClauses({ ...line, parts }, added, place.part));
}

/** Changes a part's verb, data or box. It keeps the clauses that the new verb can have. */
export function setOperation(
  place: StepPlace,
  { verb, data, to }: { readonly verb: string; readonly data: string; readonly to?: string },
): AppliedLine {
  const line = lineOf(place);
  const picked = partAt(line, place);
  const part = partOfVerb(verb, data);
  const old =
    part.verb === picked.verb && data === picked.data ? picked : withoutDerivedGuard(picked);
  const kept = ["where", "if", ...clausesFor(part).map(({ attribute }) => attribute)];
  for (const [name, value] of old.attributes) {
    const isAboutColumns = ["set", "where", "if", "column"].includes(name);
    const fits = part.verb === old.verb || kept.includes(name);
    const isReplaced = name === "mode" && verb !== verbOfPart(old);
    if (!isReplaced && fits && (data === old.data || !isAboutColumns))
      part.attributes.set(name, value);
  }
  // To move one part of a transaction to another box, first split it into a step of its own.
  if (to !== undefined && to !== place.at.to && line.parts.length > 1) {
    const { result } = splitPart(place);
    return result
      ? setOperation({ ...result, part: 0 }, { verb, data, to })
      : writeStep(place, line);
  }
  const { statement, check } = data === old.data ? old : part;
  const parts = line.parts.with(place.part ?? 0, { ...part, statement, check });
  return writeStep(place, { ...line, parts }, { to });
}

/** Changes a step's caller. If the step used the old caller's own memory, it uses the new caller's. */
export function moveToCaller(place: StepPlace, from: string): AppliedLine {
  const isInOwnMemory = place.at.from === place.at.to;
  return writeStep(place, lineOf(place), { from, to: isInOwnMemory ? from : undefined });
}

export function setStepNote(place: StepPlace, typed: string): AppliedLine {
  const note = typed.replace(/[[\]]/g, "").trim();
  if (place.at.isReply) return setReplyNote(place, note);
  // The note also shows a statement's ungraded words. If the user has changed those, rewrite the statement without them.
  const line = lineOf(place);
  const inline = inlineNoteOf(place);
  if (note.startsWith(inline))
    return writeStep(place, line, { note: note.slice(inline.length).replace(/^[ ,]+/, "") });
  const parts = line.parts.map((part, at) => {
    const code = sentenceOf(place).parts[at]?.code?.text;
    return {
      ...part,
      text: code ? [code, part.check].filter(Boolean).join(", ") : printPart(part),
    };
  });
  return writeStep(place, { ...line, parts }, { note });
}

/** Whether a step could be in one transaction with the step before it. */
export function canJoinPrevious(place: StepPlace): boolean {
  const [part, other] = lineOf(place).parts;
  if (part === undefined || other !== undefined || followsCommit(place)) return false;
  if (isMergeable(place)) return true;
  return (
    previousOf(place)?.from === place.at.from &&
    COMMITTED.includes(part.verb) &&
    part.attributes.get("commit") !== "together"
  );
}

/** Puts a step in the transaction of the step before it. In the same store, the two become one step. */
export function joinPrevious(place: StepPlace): AppliedLine {
  const previous = previousOf(place);
  if (previous === undefined || !isMergeable(place))
    return setClause({ ...place, part: 0 }, { name: "", attribute: "commit" }, [
      ["commit", "together"],
    ]);
  const { text, diagram, at: step } = place;
  const [earlier, own] = [lineOf({ ...place, at: previous }), lineOf(place)];
  own.parts[0]?.attributes.delete("commit");
  const texts = readingAt(place, step).parts.map((part) => partText(step, part));
  const added = own.parts.map((part, at) => ({ ...part, text: texts[at] }));
  const notes = [previous, step].map(({ reading }) => reading.comment);
  return writeStep(
    placeIn(removeStep(text, step), place, diagram.steps.indexOf(previous)),
    { ...earlier, parts: [...earlier.parts, ...added] },
    { note: notes.filter(Boolean).join(", ") },
  );
}

function previousOf({ diagram: { steps }, at }: StepPlace): BoardStep | undefined {
  return steps[steps.indexOf(at) - 1];
}

/**
 * Whether a step can merge with the previous step: both access the same store from the same
 * caller, with the same timing.
 */
function isMergeable(place: StepPlace): boolean {
  const [previous, step] = [previousOf(place), place.at];
  const timingInLabel = ({ reading }: BoardStep): string => [...reading.timing].join();
  return (
    previous?.to === step.to &&
    previous.from === step.from &&
    previous.arrow === step.arrow &&
    [previous, step].every(({ line }) => checksBelow(place.text.split("\n"), line).length === 0) &&
    timingInLabel(previous) === timingInLabel(step) &&
    previous.frames.at(-1)?.line === step.frames.at(-1)?.line &&
    [previous, step].every((at) => lineOf({ ...place, at }).parts.every((it) => isAccess(it.verb)))
  );
}

/** Takes a part out of its transaction, and makes it a step of its own. */
export function splitPart(place: StepPlace): AppliedLine {
  const { text, diagram, part: at = 0 } = place;
  const step = { ...place.at, reading: readingAt(place, place.at) };
  const { parts } = step.reading;
  const rest = labelWith(step, parts.toSpliced(at, 1));
  const taken = { ...step, text: withoutComment(labelWith(step, parts.slice(at, at + 1))) };
  const shortened = changeStep(text, diagram, step, { text: rest });
  const split = addStepBeside(shortened, diagram, step, taken, at === 0 ? "before" : "after");
  const index = diagram.steps.indexOf(place.at) + Number(at > 0);
  return {
    result: placeIn(split, { ...place, part: 0 }, index),
    notes: [],
    ignored: [],
    offers: [],
  };
}

/** Writes a step's parts and timing back to the worksheet. */
export function writeStep(place: StepPlace, line: StepLine, ends: Ends = {}): AppliedLine {
  const board = readBoard(place.text);
  const to = findBox(board, ends.to ?? place.at.to);
  if (to === undefined)
    return { notes: [{ rule: "no-box", params: { name: place.at.to } }], ignored: [], offers: [] };
  const read = {
    ...line,
    from: findBox(board, ends.from),
    to,
    label: "",
    comment: ends.note,
    ignored: [],
    ambiguities: [],
    offers: () => [],
    isPicked: true,
  };
  return applyReadLine(read, place, place);
}

function partAt({ parts }: StepLine, { part = 0 }: StepPlace): LinePart {
  return parts[part] ?? partOfVerb("call", "");
}
