import type { DesignTask } from "../../designs/problem/design-parts.ts";
import type { System } from "../../designs/problem/system.ts";
import { blockAttributes } from "../../designs/syntax/drawing/block-attributes.ts";
import { rowsIn } from "../edit/board-contents.ts";
import { isBroker, isClient } from "../edit/box-roles.ts";
import {
  type Board,
  type Diagram,
  findBox,
  readBoard,
  readSheet,
  type BoardStep,
} from "../../designs/syntax/board/read-board.ts";
import { dataOfSheet, readStepLabels } from "../../designs/syntax/board/read-step-labels.ts";
import type { Arrow } from "../../designs/syntax/reader/arrow.ts";
import type { Pairs } from "../../designs/syntax/reader/brackets.ts";
import { printPart } from "../../designs/syntax/writer/print-step.ts";
import { splitLabel } from "../../designs/syntax/reader/split-label.ts";
import { attributesOf } from "../../designs/syntax/reader/statement-attributes.ts";
import { unescaped } from "../../designs/syntax/reader/unescaped.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import { withStatement } from "../../designs/syntax/writer/edit-statements.ts";
import { plainVerbAt } from "../../designs/syntax/writer/plain-verb.ts";
import { withAttributes } from "../../designs/syntax/writer/with-attributes.ts";
import { withoutBrackets } from "../../designs/syntax/writer/without-attribute.ts";
import { findName } from "../../designs/text/names.ts";
import type { Reading, ReadPart } from "../../designs/syntax/reader/reading.ts";
import { branchOf } from "../trace/edit-frames.ts";
import { timingOf } from "./timing.ts";

/** The position in a worksheet at which a line is typed, with the context needed to parse it. */
export interface LinePlace {
  readonly text: string;
  readonly subject: {
    readonly system: System;
    readonly task: DesignTask;
  };
  readonly diagram: Diagram;
  /** The step that is edited, or for a new step the number of steps before it. */
  readonly at: BoardStep | number;
  /** In a step with several operations, the index of the operation that a clause without a verb applies to. */
  readonly part?: number | undefined;
  /** Whether the user types into an empty field instead of editing the step's line. Words without a verb then add to it. */
  readonly keepsClauses?: boolean;
}

/** One operation of a step. If kata cannot parse the label, `verb` is empty and `data` has the whole label. */
export interface LinePart {
  readonly verb: string;
  readonly data: string;
  readonly attributes: Map<string, string>;
  /** Whether its guard follows from its `SET` and `WHERE`, and so changes with them. */
  readonly isGuardDerived?: boolean;
  readonly statement?: ReadPart["statement"] | undefined;
  readonly check?: string | undefined;
  /** The statement as the user wrote it, if it is new to the step's label. */
  readonly text?: string | undefined;
  /** The clauses that the user typed for this operation, as they were typed. */
  readonly addedWords?: string | undefined;
}

export interface StepLine {
  readonly parts: LinePart[];
  readonly timing: Map<string, string>;
}

/**
 * Matches a placeholder that the user has yet to fill in, such as `<column>`. A Redis key
 * such as `user:<name>` does not match.
 */
export const PLACEHOLDER: RegExp = /(?<!:)<(column|name|duration|number|percent)>/;
/** The operations that a caller never waits for. Their lines need not say so. */
const NEVER_AWAITED: readonly string[] = ["deliver", "relay", "push"];

const readers = new WeakMap<Board, { task: DesignTask; read: (step: BoardStep) => Reading }>();

/** Parses a step's label. Unlike `BoardStep.reading`, this knows the design problem's data, work and providers. */
export function readingAt({ text, subject: { task } }: LinePlace, step: BoardStep): Reading {
  const { board, worksheet } = readSheet(text);
  let reader = readers.get(board);
  if (reader?.task !== task) {
    const steps = board.diagrams.flatMap((it) => it.steps);
    reader = { task, read: readStepLabels(steps, board.boxes, worksheet, task) };
    readers.set(board, reader);
  }
  return withoutReplyAmbiguities(reader.read(step), step.isReply, findBox(board, step.to)?.kind);
}

/**
 * Treats the ambiguous words of a response as ignored, unless it goes to a client. Only
 * responses to a client are graded.
 */
export function withoutReplyAmbiguities(
  reading: Reading,
  isReply: boolean,
  targetKind: string | undefined,
): Reading {
  if (!isReply || targetKind === "client") return reading;
  const ignored = [...reading.ignored, ...reading.ambiguities.map(({ words }) => words)];
  return { ...reading, ignored: ignored.filter(Boolean), ambiguities: [] };
}

/** Returns the operations and timing of the step at a place. Empty for a new step. */
export function lineOf(place: LinePlace): StepLine {
  const { text, diagram, at: step } = place;
  if (typeof step === "number") return { parts: [], timing: new Map() };
  const [from, to] = [step.from, step.to].map((name) => findBox(readBoard(text), name));
  const reading = readingAt(place, step);
  const timing = timingOf(diagram, step);
  if (!from || !to || reading.ambiguities.length > 0)
    return { parts: [{ verb: "", data: step.text, attributes: new Map() }], timing };
  const parts = partsOf(reading, { from, to }, step.isReply);
  for (const { attributes } of parts)
    for (const [name, value] of attributesFromBlock(place, step))
      attributes.set(name, attributes.get(name) ?? value);
  if (NEVER_AWAITED.includes(parts[0]?.verb ?? "")) timing.delete("async");
  return { parts, timing: new Map([...timing, ...reading.timing]) };
}

/**
 * Converts a parsed label to line parts. A plain call gets the verb that its arrow implies,
 * so that a line is never empty.
 */
export function partsOf({ parts }: Reading, { from, to }: Arrow, isReply: boolean): LinePart[] {
  const plainVerb = isBroker(from) ? "deliver" : isClient(to) ? "push" : "call";
  return parts.map(({ verb, data, attributes, statement, check }) => ({
    statement,
    check,
    ...(statement &&
      attributesOf(statement).guard === "state" &&
      attributes.get("guard") === "state" && { isGuardDerived: true }),
    verb: isReply ? "reply" : verb || plainVerb,
    data,
    attributes: new Map(attributes),
  }));
}

/**
 * Returns the attributes that a step inherits from a block such as `opt after 10s`. The delay
 * is not applied again to a step that an already delayed step triggers.
 */
export function attributesFromBlock({ diagram }: LinePlace, step: BoardStep): Pairs {
  const frame = branchOf(step);
  if (frame === undefined) return [];
  const hasWaited = diagram.steps.some(
    ({ line, from, to, isReply }) =>
      line > frame.line && line < step.line && to === step.from && from !== to && !isReply,
  );
  return blockAttributes(frame).filter(([name]) => name !== "after" || !hasWaited);
}

/** The clauses that a step's arrow and blocks say, and its label does not. */
export function drawnClauses(place: LinePlace): Pairs {
  if (typeof place.at === "number") return [];
  const { timing, parts } = readingAt(place, place.at);
  return [...attributesFromBlock(place, place.at), ...lineOf(place).timing].filter(
    ([name]) => !timing.has(name) && !parts[0]?.attributes.has(name),
  );
}

/** The line that the user edits: the step's label in their own words, with what its arrow and blocks say. */
export function lineText(place: LinePlace): string {
  if (typeof place.at === "number") return "";
  const [label, drawn] = [readableLabel(place, place.at), drawnClauses(place)];
  return drawn.length === 0 ? label : withAttributes(label, 0, drawn);
}

/** A step's label with words in place of its brackets. It has the same meaning. */
export function readableLabel(place: LinePlace, step: BoardStep): string {
  const { ambiguities, parts } = readingAt(place, step);
  let label = unescaped(step.text);
  const [from, to] = [step.from, step.to].map((name) => findBox(readBoard(place.text), name));
  if (ambiguities.length > 0 || !from || !to) return label;
  const plainVerb = step.isReply ? "reply" : isBroker(from) ? "deliver" : plainVerbAt({ from, to });
  for (const part of parts) {
    const { words, pairs } = splitLabel(label).statements[part.index] ?? {};
    const verb = part.verb || plainVerb;
    const isExact = ["", part.data, `${verb} ${part.data}`.trim()].includes(words ?? "");
    if (pairs === undefined || part !== parts.find(({ index }) => index === part.index)) continue;
    const isNewData = isAccess(verb) && !findName(tablesAt(place), part.data);
    label = isExact
      ? withStatement(label, part.index, printPart({ ...part, verb, isNewData }))
      : withAttributes(
          pairs.length > 0 ? label : withoutBrackets(label, part.index),
          part.index,
          pairs,
        );
  }
  return label;
}

function tablesAt({ text, subject }: LinePlace): string[] {
  return dataOfSheet(readSheet(text).worksheet, subject.task).map(({ name }) => name);
}

/** The names of all data on the board. */
export function dataAt({ text }: LinePlace): string[] {
  const board = readBoard(text);
  return [...new Set(board.boxes.flatMap(({ name }) => rowsIn(board, name)))];
}
