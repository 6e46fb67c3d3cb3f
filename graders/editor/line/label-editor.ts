import { type BoardStep, readSheet } from "../../designs/syntax/board/read-board.ts";
import { readStepLabels } from "../../designs/syntax/board/read-step-labels.ts";
import { answersIn } from "../../designs/syntax/phrases/answer-phrases.ts";
import { settingPhrase } from "../../designs/syntax/phrases/take-clauses.ts";
import type { Arrow } from "../../designs/syntax/reader/arrow.ts";
import { printPart } from "../../designs/syntax/writer/print-step.ts";
import type { Reading } from "../../designs/syntax/reader/reading.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import {
  withFurtherStatement,
  withStatement,
} from "../../designs/syntax/writer/edit-statements.ts";
import { PLAIN_CALL } from "../../designs/syntax/writer/plain-verb.ts";
import { withAttributes } from "../../designs/syntax/writer/with-attributes.ts";
import { withoutAttribute } from "../../designs/syntax/writer/without-attribute.ts";
import type { DesignTask } from "../../designs/problem/design-parts.ts";
import { memoized } from "../../designs/text/memoized.ts";
import { findName } from "../../designs/text/names.ts";
import {
  type LinePart,
  type LinePlace,
  partsOf,
  type StepLine,
  withoutReplyAmbiguities,
} from "./step-line.ts";

type StepPlace = Omit<LinePlace, "at"> & { readonly at: BoardStep };

/** The attributes that a statement says in its verb and its `SET` and `WHERE`, rather than in a phrase after them. */
const IN_STATEMENT = ["mode", "set", "where", "if"];

/** Changes one step's label until it says a line, and keeps as many of its words as it can. */
export class LabelEditor {
  /** Parses a label as the grader would at this step. */
  readonly read: (label: string) => Reading;
  /** Parses a label as the board would, which does not know the design problem's data. */
  readonly #readOnBoard: (label: string) => Reading;
  readonly #partsOf: (reading: Reading) => LinePart[];

  constructor(place: StepPlace, arrow: Arrow) {
    this.read = readerAt(place, arrow, place.subject.task);
    this.#readOnBoard = readerAt(place, arrow);
    this.#partsOf = (reading) => partsOf(reading, arrow, place.at.isReply);
  }

  /** Whether a label has exactly the line's operations. */
  says(label: string, { parts }: StepLine): boolean {
    return (
      this.read(label).parts.length === parts.length &&
      parts.every((part, at) => this.#saysPart(label, at, part))
    );
  }

  /** Returns the edited label. Undefined if it has too little in common with the line. */
  edit(label: string, line: StepLine): string | undefined {
    const { timing, ambiguities } = this.read(label);
    if (ambiguities.length > 0) return undefined;
    let edited = label;
    for (const [name, value] of timing)
      if (line.timing.get(name) !== value)
        for (const { index } of this.read(label).parts)
          edited = withoutAttribute(edited, index, name);
    for (const [at, part] of line.parts.entries()) edited = this.#withPart(edited, at, part);
    const isTimed = [...this.read(edited).timing].every(
      ([name, it]) => line.timing.get(name) === it,
    );
    return isTimed && this.says(edited, line) ? edited : undefined;
  }

  #withPart(label: string, at: number, part: LinePart): string {
    if (this.#isJoined(label, at, part)) return label;
    const index = this.read(label).parts[at]?.index;
    const withText = (text: string): string =>
      index === undefined ? withFurtherStatement(label, text) : withStatement(label, index, text);
    const candidates = [
      () => (part.text === undefined ? label : withText(part.text)),
      () => withText(printPart(part)),
      () => withText(printPart({ ...part, isNewData: true })),
      () => withText(printPart({ ...part, verb: part.verb === "call" ? PLAIN_CALL : part.verb })),
    ];
    let edited = label;
    for (const candidate of candidates) {
      edited = this.#withClauses(candidate(), at, part);
      if (this.#saysPart(edited, at, part)) break;
    }
    return edited;
  }

  /** Whether an operation is a further table of a join, whose clauses are those of the whole statement. */
  #isJoined(label: string, at: number, part: LinePart): boolean {
    const [previous, own] = [at - 1, at].map((it) => this.read(label).parts[it]);
    return own !== undefined && own.index === previous?.index && isSameOperation(own, part);
  }

  /** Adds and removes the phrases in which an operation differs. Changes nothing if its statement has to be rewritten. */
  #withClauses(label: string, at: number, part: LinePart): string {
    const reading = this.read(label);
    const [own, { index = 0 } = {}] = [this.#partsOf(reading)[at], reading.parts[at]];
    if (own === undefined || !isSameOperation(own, part)) return label;
    const changes = [...new Set([...own.attributes.keys(), ...part.attributes.keys()])]
      .map((name) => [name, part.attributes.get(name)] as const)
      .filter(([name]) => differs(own, part, name));
    const words = part.addedWords || undefined;
    const needsRewrite =
      words === undefined && changes.some(([name]) => IN_STATEMENT.includes(name));
    if (needsRewrite || changes.length === 0) return label;
    const plainVerb = part.verb;
    const changed = withAttributes(label, index, changes, { read: this.read, words, plainVerb });
    // An answer in place of a phrase overrides the statement, which would then say two things.
    const overrides = answersIn(changed).some(
      ([name, value]) =>
        own.attributes.get(name) !== value && answersIn(settingPhrase(name, value)).length === 0,
    );
    return overrides ? label : changed;
  }

  #saysPart(label: string, at: number, part: LinePart): boolean {
    if (this.#isJoined(label, at, part)) return true;
    const readers = isAccess(part.verb) ? [this.read, this.#readOnBoard] : [this.read];
    return readers.every((read) => {
      const own = this.#partsOf(read(label))[at];
      return (
        own !== undefined &&
        read(label).ambiguities.length === 0 &&
        isSameOperation(own, part) &&
        [...own.attributes.keys(), ...part.attributes.keys()].every((it) => !differs(own, part, it))
      );
    });
  }
}

/** Whether a label's operation lacks the wanted value of an attribute. A guard that follows from a condition may stay. */
function differs(own: LinePart, wanted: LinePart, name: string): boolean {
  const value = wanted.attributes.get(name);
  const isDerived = own.isGuardDerived === true && ["guard", "column"].includes(name);
  return own.attributes.get(name) !== value && !(isDerived && value === undefined);
}

function isSameOperation(a: Pick<LinePart, "verb" | "data">, b: LinePart): boolean {
  return a.verb === b.verb && (a.data === b.data || findName([a.data], b.data) !== undefined);
}

function readerAt(
  { text, at }: StepPlace,
  { to }: Arrow,
  task?: DesignTask,
): (label: string) => Reading {
  const { board, worksheet } = readSheet(text);
  const others = board.diagrams
    .flatMap(({ steps }) => steps)
    .filter(({ line, nth }) => line !== at.line || nth !== at.nth);
  return memoized((label) => {
    const step = { ...at, text: label };
    const reading = readStepLabels([step, ...others], board.boxes, worksheet, task)(step);
    return withoutReplyAmbiguities(reading, at.isReply, to.kind);
  });
}
