import { isTiming } from "../phrases/timing-phrases.ts";
import { type ReadStatement, readStatement } from "./read-statement.ts";
import type { ReadVerb } from "./read-verb.ts";
import type { Doubt, ReadPart, Reading, Surroundings } from "./reading.ts";
import { splitLabel, type WrittenStatement } from "./split-label.ts";
import { GUARD_COLUMN } from "./statement.ts";
import { isAccess, VERBS } from "./verb-table.ts";

/*
 * The grammar of a step's label. Articles, quotes, inflection and letter case do not matter.
 *
 *   label       = statement {joint statement} [comment]
 *   joint       = "+" | ";" | "," | "&" | "and" | "then"      all but "+" only before a verb of a store
 *   statement   = [branch ","] [box] [verb] [data] {clause} [brackets]      data and clauses in any order
 *   branch      = ("if" | "when" | "unless" | "upon") words
 *   data        = name | ("into" | "from") name | redis-key
 *   clause      = phrase | http-status | branch | ["set"] comparisons | columns "values" values
 *               | ("where" | ["only"] "if") comparisons
 *   comparisons = column operator value {("," | "and" | "or") column operator value}
 *   brackets    = "[" [name "=" value {"," name "=" value}] "]"
 *   comment     = "//" words | the words after brackets, unless they are "+" and a statement
 *
 * SQL and Redis need no grammar of their own: their commands are in the table of verbs, and `NX` or `FOR UPDATE` in the
 * table of spellings. Every token is read or ignored. A leftover token that could change the verdict makes a doubt.
 */

/** A spelling's attribute that says that all statements of the label are one transaction. */
const IS_TRANSACTION = "isTransaction";

/** Reads the label of a step. This is the only reader of steps: worksheets, the editor and interviews all use it. */
export function readLabel(label: string, around: Surroundings): Reading {
  const { statements, comment } = splitLabel(label);
  const parts: ReadPart[] = [];
  const timing = new Map<string, string>();
  const doubts: Doubt[] = [];
  const ignored: string[] = [];
  const read: ReadStatement[] = [];
  let previous: ReadVerb | undefined;
  for (const [index, written] of statements.entries()) {
    const current = readStatement(written, previous, around);
    const { statement, verb } = current;
    read.push(current);
    if (verb.operation === "begin" || verb.operation === "commit") continue;
    const attributes = attributesOf(current, written, timing);
    const last = parts.at(-1);
    const isMoreOfLast = last !== undefined && continuesPart(last, verb, around);
    if (isMoreOfLast)
      parts[parts.length - 1] = {
        ...last,
        index,
        attributes: new Map([...last.attributes, ...attributes]),
      };
    else parts.push(partOf(current, attributes, index));
    const part = parts.length - 1;
    const missing = isMoreOfLast ? undefined : missingIn(current, written, around, part);
    // No delivery can also delete, so `deliver + delete clicks` needs an answer.
    const namesOwnVerb = VERBS.get(statement.stemAt(0))?.form === "own" && verb.word === undefined;
    if (isMoreOfLast && last.hasOwnVerb && namesOwnVerb)
      doubts.push({ about: "words", words: written.words, part });
    else if (missing !== undefined) doubts.push({ about: missing, words: current.leftover, part });
    else ignored.push(...statement.ignoredRuns());
    for (const doubt of statement.doubts)
      doubts.push({ about: doubt.about, words: statement.textOf(doubt), part });
    previous = isMoreOfLast ? previous : verb;
  }
  const [bound] = read.flatMap(({ verb: { operation } }) =>
    operation === "begin" || operation === "commit" ? [operation] : [],
  );
  const joint = openJoint(statements, parts, read, bound !== undefined);
  if (joint !== undefined) doubts.push({ about: "transaction", words: joint, part: 0 });
  return {
    parts:
      parts.length > 0
        ? parts
        : [{ verb: "", data: "", attributes: new Map(), index: 0, hasOwnVerb: false }],
    timing,
    transaction: parts.length === 0 ? bound : undefined,
    isCachedByStatus:
      read.some((it) => it.isCachedByStatus) &&
      statements.every(({ pairs = [] }) => pairs.length === 0),
    ignored,
    comment,
    doubts,
  };
}

/** A statement's attributes, with those in its brackets. Its timing goes to the label's `timing`. */
function attributesOf(
  { statement, isCachedByStatus }: ReadStatement,
  { pairs = [] }: WrittenStatement,
  timing: Map<string, string>,
): Map<string, string> {
  const attributes = new Map<string, string>();
  for (const [name, value] of statement.attributes) {
    if (name === GUARD_COLUMN) {
      // Beside a client's key, `column` names that key's column.
      if (statement.attributes.get("key") !== "caller") attributes.set("column", value);
    } else if (name !== IS_TRANSACTION) (isTiming(name) ? timing : attributes).set(name, value);
  }
  if (isCachedByStatus && pairs.some(([name]) => name === "ttl")) attributes.delete("browser");
  for (const [name, value] of pairs) attributes.set(name, value);
  return attributes;
}

function partOf(
  { verb, data = "" }: ReadStatement,
  attributes: ReadonlyMap<string, string>,
  index: number,
): ReadPart {
  const operation =
    verb.operation === "begin" || verb.operation === "commit" ? "" : (verb.operation ?? "");
  return { verb: operation, data, attributes, index, hasOwnVerb: verb.word?.verb.form === "own" };
}

/** In `publish order + payment` and in a plain call, the words after a joint are more of the same label. */
function continuesPart(
  last: ReadPart,
  { operation, word }: ReadVerb,
  { kind }: Surroundings,
): boolean {
  if (isAccess(last.verb) || operation === "work") return false;
  return word === undefined ? kind !== "store" || last.verb !== "" : operation === last.verb;
}

/** What a statement has to name and does not. Brackets without words are a plain call. */
function missingIn(
  { verb, data }: ReadStatement,
  { words, pairs }: WrittenStatement,
  { kind, targetKind }: Surroundings,
  part: number,
): Doubt["about"] | undefined {
  const isPlainCall =
    words === "" &&
    pairs !== undefined &&
    part === 0 &&
    (pairs.length === 0 || kind === "self" || targetKind === "cdn");
  if (verb.operation === undefined) return isPlainCall ? undefined : "operation";
  return data === undefined ? "data" : undefined;
}

/** The joint between two writes, if nothing says whether they are one transaction. `+` says that they are. */
function openJoint(
  statements: readonly WrittenStatement[],
  parts: readonly ReadPart[],
  read: readonly ReadStatement[],
  hasBegin: boolean,
): string | undefined {
  const isStated = read.some(
    ({ statement: { attributes } }) =>
      attributes.has(IS_TRANSACTION) || attributes.get("commit") === "together",
  );
  const writes = parts.filter(({ verb }) => verb === "write" || verb === "delete");
  if (hasBegin || isStated || writes.length < 2) return undefined;
  const between = statements.slice((writes[0]?.index ?? 0) + 1, (writes.at(-1)?.index ?? 0) + 1);
  return between.find(({ joint }) => joint !== "+")?.joint;
}
