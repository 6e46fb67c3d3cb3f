import { attributeOf } from "../../designs/problem/further-attributes.ts";
import { type BoardStep, findBox, readBoard } from "../../designs/syntax/board/read-board.ts";
import type { ReadPart } from "../../designs/syntax/reader/reading.ts";
import { attributesOf } from "../../designs/syntax/reader/statement-attributes.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import { statementText } from "../../designs/syntax/writer/edit-statements.ts";
import { actionIn, attributesBeside, ownCodeOf } from "../edit/step-words.ts";
import { lineOf, type LinePart, type LinePlace, readingAt } from "../line/step-line.ts";
import type { StepPlace } from "../line/write-label.ts";
import { type Phrase, SLOT } from "../../designs/syntax/phrases/phrase-table.ts";
import { takeClauses } from "../../designs/syntax/phrases/take-clauses.ts";
import { clausesFor, phrasesOf } from "./clause-options.ts";
import { type Clause, CLAUSES } from "./clause-table.ts";
import { isExecuted } from "./request-values.ts";
import { slotsOf, type StatementSlots } from "./statement-slots.ts";
import { verbOfPart } from "./verbs.ts";

/** A step as the editor shows it: a sentence with slots. */
export interface Sentence {
  /** The step's operations. If there are several, they form one transaction. Empty for `BEGIN`, and if kata cannot parse the step. */
  readonly parts: readonly SentencePart[];
  /** The step's other words, which kata does not check. */
  readonly note: string;
}

export interface SentencePart extends StatementSlots {
  readonly part: LinePart;
  readonly verb: string;
  /** The verb to show. It is the user's own if `verb` would name another operation, as "increment" would for `DECR`. */
  readonly shownVerb: string;
  /** Whether the operation is a Redis command, or has to become one before a test can run it. */
  readonly takesCommand: boolean;
  /** What a call asks of a provider, or "" if it does not say. Undefined if no test needs to know. */
  readonly action: string | undefined;
  /** Set if the operation is written in SQL or as a Redis command. */
  readonly code: WrittenCode | undefined;
  /**
   * The clauses that this part states, and its empty slots. The first part also has the
   * clauses about when the step runs.
   */
  readonly clauses: readonly StatedClause[];
}

interface WrittenCode {
  /** The statement as written. Empty for the further tables of a join, which share the first one's. */
  readonly text: string;
  /** The step's clauses that the statement does not say itself. */
  readonly clauses: readonly string[];
}

export interface StatedClause {
  readonly clause: Clause;
  /** Undefined for an empty slot. */
  readonly text: string | undefined;
}

const SUBTRACTING = /\b(?:decrement|deduct)/i;

export function sentenceOf(place: StepPlace): Sentence {
  const { parts, timing } = lineOf(place);
  const reading = readingAt(place, place.at);
  if (parts[0]?.verb === "" || reading.isBookkeeping) return { parts: [], note: "" };
  const kind = findBox(readBoard(place.text), place.at.to)?.kind;
  return {
    parts: parts.map((part, at) => {
      const clauses = statedClauses(part, at === 0 ? timing : new Map(), place);
      const read = reading.parts[at] as ReadPart;
      const code = writtenCode(place.at, read, reading.parts[at - 1], clauses);
      const [word = ""] =
        code?.text.split(" ") ?? SUBTRACTING.exec(statementText(place.at.text, read.index)) ?? [];
      const verb = verbOfPart(part);
      const slots = slotsOf(place.at, read);
      const action = actionIn(place.at.text);
      return {
        part,
        takesCommand:
          slots.command !== undefined ||
          (isExecuted(place) &&
            kind === "cache" &&
            isAccess(part.verb) &&
            slots.set.length + slots.where.length === 0),
        action: kind === "external" && (isExecuted(place) || action !== "") ? action : undefined,
        verb,
        shownVerb: (verb === "increment" && word) || verb,
        code,
        ...slots,
        clauses,
      };
    }),
    note: [inlineNoteOf(place), reading.comment].filter(Boolean).join(", "),
  };
}

function writtenCode(
  step: BoardStep,
  part: ReadPart,
  previous: ReadPart | undefined,
  clauses: readonly StatedClause[],
): WrittenCode | undefined {
  const text = ownCodeOf(step, part);
  if (text === undefined) return undefined;
  if (part.index === previous?.index) return { text: "", clauses: [] };
  const beside = attributesBeside(text, part);
  const said = clauses.filter(({ clause }) => clause.isTiming || beside.has(clause.attribute));
  return { text, clauses: said.flatMap((it) => it.text ?? []) };
}

/** The ungraded words among a step's statements. Those of a plain call are its name, such as `POST /links`, and no note. */
export function inlineNoteOf(place: StepPlace): string {
  const isPlain = place.at.reading.parts[0]?.verb === "" && !place.at.isReply;
  return isPlain ? "" : readingAt(place, place.at).ignored.join(", ");
}

function statedClauses(
  part: LinePart,
  timing: ReadonlyMap<string, string>,
  place: LinePlace,
): StatedClause[] {
  const verb = verbOfPart(part);
  const [left, timingLeft] = [new Map(part.attributes), new Map(timing)];
  const stated: StatedClause[] = [];
  // Show the user's condition, and not the guard that kata derives from it.
  const derived = part.statement && attributesOf(part.statement);
  if (part.isGuardDerived && (left.has("if") || isExecuted(place)))
    for (const name of ["guard", "column"]) left.delete(name);
  if (derived?.if === left.get("if")) left.delete("if");
  // Try all clauses, since a typed step can have a clause that the menu does not offer for its verb.
  for (const clause of new Set([...clausesFor(part), ...CLAUSES])) {
    if (clause.attribute === "mode" && verb !== "write") continue;
    const phrases = phrasesOf(clause, part).toSorted((a, b) => specificity(b) - specificity(a));
    const [text] = takeClauses(clause.isTiming ? timingLeft : left, phrases);
    if (text !== undefined || clause.slotOf?.includes(verb) === true)
      stated.push({ clause, text: text?.replace(/^and /, "") });
  }
  for (const name of ["mode", "set", "where"]) left.delete(name);
  for (const [attribute, value] of left) {
    const { ask = attribute, choices = {} } = attributeOf(place.subject.task, attribute) ?? {};
    const clause = CLAUSES.find((it) => it.attribute === attribute) ?? { name: ask, attribute };
    const [phrase] = takeClauses(new Map([[attribute, value]]));
    stated.push({
      clause,
      text: phrase?.replace(/^and /, "") ?? wordsFor(attribute, value, choices),
    });
  }
  return stated;
}

/**
 * Ranks phrases for matching. A phrase that sets more attributes goes first, and among
 * those, a phrase that names a column.
 */
function specificity({ pairs, text }: Phrase): number {
  return 2 * pairs.length + Number(pairs.length > 1 && SLOT.test(text));
}

/** Returns the display text for an attribute that has no phrase. */
function wordsFor(attribute: string, value: string, choices: Record<string, string>): string {
  if (attribute === "if") return `if “${value}” (not checked)`;
  return choices[value] ?? `${attribute}: ${value}`;
}
