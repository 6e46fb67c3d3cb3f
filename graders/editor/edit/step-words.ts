import { PROVIDER_ACTIONS } from "../../designs/model/run.ts";
import type { BoardStep } from "../../designs/syntax/board/read-board.ts";
import type { ReadPart } from "../../designs/syntax/reader/reading.ts";
import { printPart } from "../../designs/syntax/writer/print-step.ts";
import { takeValues } from "../../designs/syntax/writer/print-values.ts";
import { splitLabel } from "../../designs/syntax/reader/split-label.ts";
import { unescaped } from "../../designs/syntax/reader/unescaped.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import { attributesOf } from "../../designs/syntax/reader/statement-attributes.ts";
import { withoutAttribute } from "../../designs/syntax/writer/without-attribute.ts";

/** A step as the board and the reports show it. */
export interface StepWords {
  /** Its operations without their phrases, such as `write posts + write outbox`. SQL and Redis stay as written. */
  readonly words: string;
  /** The attributes that `words` does not say. */
  readonly pairs: readonly (readonly [name: string, value: string])[];
  readonly comment: string;
}

/** Matches the name that a statement gives its reply, as in `n = INCR hits`. */
export const RESULT_NAME: RegExp = /^\w+ = /;

export function stepWords(step: BoardStep): StepWords {
  const { parts, ambiguities, ignored, comment } = step.reading;
  // The board does not know the design problem's providers and kinds of work, so it shows these labels as written.
  if (
    step.isReply ||
    ambiguities.length > 0 ||
    parts.some(({ verb }) => /^(?:call|work)?$/.test(verb))
  )
    return asWritten(step);
  const codes = parts.map((part) => ownCodeOf(step, part));
  return {
    // A join has an operation for each table, and they share their statement.
    words: parts
      .flatMap(({ verb, data, index }, at) =>
        index === parts[at - 1]?.index ? [] : (codes[at] ?? `${verb} ${data}`.trim()),
      )
      .join(" + "),
    pairs: parts.flatMap((part, at) => [...attributesBeside(codes[at], part)]),
    comment: unescaped([...ignored, comment].filter(Boolean).join(", ")),
  };
}

/** A step's operations without their attributes, or its comment if it has no operation. */
export function gistOf(step: BoardStep): string {
  const { words, comment } = stepWords(step);
  return words || comment;
}

/** What a step says besides its `words`: each statement's values and check as written, and the other attributes. */
export function stepFacts(step: BoardStep): Pick<StepWords, "pairs"> & { statements: string[] } {
  const statements: string[] = [];
  const pairs = step.reading.parts.flatMap((part) => {
    const { verb, statement, check } = part;
    const left = attributesBeside(ownCodeOf(step, part), part);
    const values = takeValues(verb, left, "clause", statement).join(" ");
    // A condition already says what this guard names.
    if (values !== "" && statement && attributesOf(statement).guard === "state")
      for (const name of ["guard", "column"]) left.delete(name);
    statements.push([values, check].filter(Boolean).join(", "));
    return [...left];
  });
  return { statements: statements.filter(Boolean), pairs };
}

/** The action that a provider's call starts with, or "". */
export function actionIn(label: string): string {
  return PROVIDER_ACTIONS.find((it) => new RegExp(`^${it}\\b`, "i").test(label)) ?? "";
}

/** The names of the data that a step reads, writes or deletes. */
export function dataOf({ isReply, reading }: BoardStep): string[] {
  return isReply ? [] : reading.parts.flatMap(({ verb, data }) => (isAccess(verb) && data) || []);
}

/** An operation's SQL statement or Redis command, as written. Undefined if it is in plain words. */
export function codeOf(
  { text }: Pick<BoardStep, "text">,
  { index, statement }: ReadPart,
): string | undefined {
  const { words = "", code } = splitLabel(text).statements[index] ?? {};
  const isInWords =
    statement === undefined || (statement.kind === "access" && statement.language === "words");
  return code === undefined || isInWords ? undefined : words.slice(0, code.length);
}

/** Like `codeOf`, but undefined for the words that kata's builder writes, such as `update seats set state = 'sold'`. */
export function ownCodeOf(step: BoardStep, part: ReadPart): string | undefined {
  const code = codeOf(step, part);
  return code !== undefined && /^\p{Ll}/u.test(code) && printPart(part).startsWith(code)
    ? undefined
    : code;
}

/** The attributes of an operation that its SQL statement or Redis command does not state itself. */
export function attributesBeside(
  code: string | undefined,
  { attributes, statement }: ReadPart,
): Map<string, string> {
  const stated = new Map(Object.entries(code && statement ? attributesOf(statement) : {}));
  return new Map([...attributes].filter(([name, value]) => stated.get(name) !== value));
}

function asWritten({ text, reading: { parts } }: BoardStep): StepWords {
  let bare = text;
  for (const { index, attributes } of parts)
    for (const name of attributes.keys()) bare = withoutAttribute(bare, index, name);
  const { statements, comment } = splitLabel(bare);
  const words = statements
    .map((it) => `${/^[;,]?$/.test(it.joint) ? "" : " "}${it.joint} ${it.words}`)
    .join("")
    .trim();
  return {
    // A plain call is named by its comment: `call // book`.
    words: /^(?:plain )?call$/.test(words) && parts[0]?.verb === "" ? "" : words,
    pairs: parts.flatMap(({ attributes }) => [...attributes]),
    comment: unescaped(comment),
  };
}
