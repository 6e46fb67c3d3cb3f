import { attributeOf } from "../../designs/problem/further-attributes.ts";
import { slotNames } from "../line/own-names.ts";
import type { LinePart, LinePlace } from "../line/step-line.ts";
import { fitsSlot } from "../../designs/syntax/phrases/fits-slot.ts";
import { type Phrase, PHRASES, SLOT } from "../../designs/syntax/phrases/phrase-table.ts";
import { TIMING } from "../../designs/syntax/phrases/timing-phrases.ts";
import type { Pairs } from "../../designs/syntax/reader/brackets.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import { type Clause, CLAUSES } from "./clause-table.ts";
import { followsCommit } from "./ended-transaction.ts";
import { isExecuted } from "./request-values.ts";
import { verbOfPart } from "./verbs.ts";

/** One way to fill in a clause. */
export interface ClauseOption {
  /** The option's display text, with `…` in place of a value to fill in. */
  readonly text: string;
  /** An explanation of the option's effect. */
  readonly meaning: string | undefined;
  readonly slot: { readonly kind: string; readonly values: readonly string[] } | undefined;
  /** Whether the option only names a technique, in a step whose test needs the statement itself. */
  readonly needsStatement?: boolean;
  /**
   * Returns the attributes to store for this option, with `value` filled into its slot.
   * Undefined if the value is invalid for the slot.
   */
  readonly pairsWith: (value: string) => Pairs | undefined;
}

const AMOUNTS: Readonly<Record<string, readonly string[]>> = {
  duration: ["100ms", "1s", "10s", "1m", "10m", "1h", "1d"],
  number: ["2", "3", "5", "10"],
  percent: ["10%", "20%", "50%"],
};

/** Explanations of options, keyed by their attributes, where the attribute's own `choices` do not explain them. */
const MEANINGS: Readonly<Record<string, string>> = {
  "guard=unique mode=insert": "The write fails if a row with the same primary key exists",
  "guard=unique column={column}": "No two rows can have the same value in that column",
  "id=counter": "One counter for all machines, such as auto-increment or a sequence",
  "miss=yes": "Runs only if the cache before it does not have the data",
  "async=yes": "The caller goes on at once",
  "replied=yes": "The server responds first, and then runs this step",
  "parallel=yes": "Starts at the same time as the previous step",
  "route=by:{column}": "The same value always goes to the same machine or partition",
  "key=by:{column}": "A second attempt with the same value in that column changes nothing",
};

/** The guards that a test can run without a further statement. */
const RUNNING_GUARDS = ["unique", "owner", "none"];

/** The clauses that a part can have, in the order of the menus. */
export function clausesFor(part: LinePart): Clause[] {
  const verb = verbOfPart(part);
  const offered = CLAUSES.filter(
    (clause) => clause.slotOf?.includes(verb) === true || operationsOf(clause).includes(part.verb),
  );
  return offered.filter(
    (clause) => offered.find(({ attribute }) => attribute === clause.attribute) === clause,
  );
}

/**
 * Filters a part's clauses by typed text, which must match the start of a word in a clause's
 * name or in one of its options. Keeps the menu order.
 */
export function filterClauses(part: LinePart, typed: string): Clause[] {
  const begun = ` ${typed.trim().toLowerCase()}`;
  return clausesFor(part).filter((clause) =>
    [clause.name, ...phrasesOf(clause, part).map(({ text }) => text.replace(SLOT, ""))].some((it) =>
      ` ${it.toLowerCase()}`.includes(begun),
    ),
  );
}

export function optionsOf(clause: Clause, part: LinePart, place: LinePlace): ClauseOption[] {
  const { attribute } = clause;
  const { choices = {} } = attributeOf(place.subject.task, attribute) ?? {};
  const phrases = phrasesOf(clause, attribute === "route" ? asRouted(part, place) : part);
  if (phrases.length === 0)
    return Object.entries(choices).map(([value, text]) => ({
      text,
      meaning: undefined,
      slot: undefined,
      pairsWith: () => [[attribute, value]],
    }));
  const columns = slotNames(part, place, ["key", "param"].includes(attribute)).map(
    ({ label }) => label,
  );
  const isRedundant = ({ pairs }: Phrase): boolean =>
    verbOfPart(part) === "insert" && pairs.join() === "guard,unique";
  // On an insert, "with a unique constraint" is the same as "only if absent".
  return phrases
    .filter((it) => !isRedundant(it))
    .filter((it) => it.pairs.join() !== "commit,together" || !followsCommit(place))
    .map((phrase) => {
      const [, kind] = SLOT.exec(phrase.text) ?? [];
      const value = phrase.pairs[0]?.[1] ?? "";
      return {
        text: phrase.text.replace(/^and /, "").replace(SLOT, "…"),
        meaning: MEANINGS[phrase.pairs.map((it) => it.join("=")).join(" ")] ?? choices[value],
        needsStatement:
          attribute === "guard" &&
          part.verb !== "read" &&
          isExecuted(place) &&
          !RUNNING_GUARDS.includes(value),
        slot: kind === undefined ? undefined : { kind, values: AMOUNTS[kind] ?? columns },
        pairsWith: (filler) =>
          fitsSlot(phrase, filler)
            ? phrase.pairs.map(([name, template]) => [name, template.replace(SLOT, filler)])
            : undefined,
      };
    });
}

/**
 * Swaps a data access's verb for the verb whose routing options apply. An access to a server's own memory is routed
 * like a call to that server. A store routes by its partition key, so it gets a write's option: to salt the key.
 */
function asRouted(part: LinePart, { at }: LinePlace): LinePart {
  if (!isAccess(part.verb)) return part;
  return { ...part, verb: typeof at !== "number" && at.from === at.to ? "call" : "write" };
}

/** Whether a clause leaves nothing to choose, such as "Only on a miss". */
export function hasOneOption(clause: Clause, part: LinePart): boolean {
  const [first, second] = phrasesOf(clause, part);
  return first !== undefined && second === undefined && !SLOT.test(first.text);
}

/** Returns the clause's phrases that apply to a part's operation, or all of its phrases if none applies. */
export function phrasesOf(clause: Clause, { verb }: LinePart): Phrase[] {
  let all = allPhrasesOf(clause);
  // The two clauses for `onConflict` have different words for the same values.
  if (clause.attribute === "onConflict")
    all = all.filter(
      ({ text }) => text.includes("duplicate") === clause.name.includes("duplicate"),
    );
  const fitting = all.filter(({ verbs }) => verbs.includes(verb));
  return fitting.length > 0 ? fitting : all;
}

/** Every phrase that the editor offers, right and wrong alike, in a line for each clause. */
export function phraseMenus(): string[] {
  const menus: string[] = [];
  for (const attribute of new Set(CLAUSES.map((it) => it.attribute))) {
    const clauses = CLAUSES.filter((it) => it.attribute === attribute && !it.isTiming);
    const phrases = new Set(clauses.flatMap(allPhrasesOf).map(({ text }) => text));
    const names = clauses.map(({ name }) => name).join("; ");
    if (phrases.size > 0) menus.push(`${names}: ${[...phrases].join(" | ")}`);
  }
  return menus;
}

function allPhrasesOf({ attribute, isTiming }: Clause): Phrase[] {
  return (isTiming ? TIMING : PHRASES).filter(({ pairs }) => pairs[0]?.[0] === attribute);
}

function operationsOf(clause: Clause): readonly string[] {
  return clause.operations ?? allPhrasesOf(clause).flatMap(({ verbs }) => verbs);
}
