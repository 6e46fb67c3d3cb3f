import { findTable, writeTable } from "../../designs/syntax/board/edit-tables.ts";
import { findBox, readBoard } from "../../designs/syntax/board/read-board.ts";
import type { ReadPart } from "../../designs/syntax/reader/reading.ts";
import { unescaped } from "../../designs/syntax/reader/unescaped.ts";
import { statementText, withStatement } from "../../designs/syntax/writer/edit-statements.ts";
import { placedStatements, rangeOf, spliced } from "../../designs/syntax/writer/label-ranges.ts";
import { printPart } from "../../designs/syntax/writer/print-step.ts";
import { type ValueClause, withValues } from "../../designs/syntax/writer/with-values.ts";
import { withoutAttribute, withoutRange } from "../../designs/syntax/writer/without-attribute.ts";
import {
  type Comparison,
  comparisonsIn,
  printTests,
  type Test,
} from "../../designs/syntax/writer/written-tests.ts";
import { isKeyName } from "../../designs/model/row-tests.ts";
import { findName } from "../../designs/text/names.ts";
import { actionIn, codeOf, RESULT_NAME } from "../edit/step-words.ts";
import { withoutDerivedGuard } from "../line/add-clauses.ts";
import { type AppliedLine, placeIn } from "../line/apply-line.ts";
import { LabelEditor } from "../line/label-editor.ts";
import { addColumn, addPrimaryKey, columnsOf, keyOf } from "../line/own-names.ts";
import {
  attributesFromBlock,
  type LinePart,
  lineOf,
  partsOf,
  readingAt,
} from "../line/step-line.ts";
import type { StepPlace } from "../line/write-label.ts";
import { writeStep } from "./change-step.ts";
import { isExecuted, rowKeyAt } from "./request-values.ts";
import { hasOwnCode, slotsOf } from "./statement-slots.ts";
import type { TestClause } from "./value-choices.ts";

/* Editor actions that change a statement's values, condition, check or Redis command. Its other text stays. */

/** The guards that a comparison contradicts. */
const UNGUARDED = ["none", "check"];
/** The guards that only name what a comparison states. */
const NAMED_GUARDS = ["state", "version"];

/**
 * Replaces a statement's assignments or its condition. Adds any unknown column to the table's definition, and
 * creates the table if the tests need it.
 */
export function setValues(
  place: StepPlace,
  clause: ValueClause,
  tests: readonly Test[],
): AppliedLine {
  const read = readPartAt(place);
  const columns = comparisonsIn(tests).map(({ column }) => column);
  const outdated = [...UNGUARDED, ...(isExecuted(place) ? NAMED_GUARDS : [])];
  const dropsGuard =
    clause === "where" &&
    !columns.every(isKeyName) &&
    outdated.includes(read.attributes.get("guard") ?? "");
  const code = codeOf(place.at, read);
  const changed =
    code !== undefined && hasOwnCode(read, code)
      ? withCode(place, code, withValues(code, clause, tests))
      : inWords(place, clause, tests);
  const applied = writeStatement(
    place,
    dropsGuard ? withoutAttribute(changed, 0, "guard") : changed,
  );

  let { result, notes } = applied;
  if (result === undefined || !(isExecuted(place) || findTable(result.text, read.data)))
    return applied;
  const index = result.diagram.steps.indexOf(result.at);
  for (const name of columns.filter((it) => /^[\p{L}\p{N}_]+$/u.test(it))) {
    if (findName(columnsOf(result.text, read.data), name) !== undefined) continue;
    const text = findTable(result.text, read.data)
      ? addColumn(result.text, read.data, name, false)
      : writeTable(result.text, undefined, `${read.data}(${name})`)?.text;
    if (text === undefined) continue;
    result = placeIn(text, result, index);
    notes = [...notes, { rule: "new-column", params: { name, owner: read.data } }];
  }
  return { ...applied, result, notes };
}

/** Starts a clause with the comparisons that pick a row. Their columns become the key of a table that has none. */
export function addRowKey(
  place: StepPlace,
  clause: ValueClause,
  keys: readonly Comparison[],
): AppliedLine {
  const read = readPartAt(place);
  const applied = setValues(place, clause, [...keys, ...slotsOf(place.at, read)[clause]]);
  const { result } = applied;
  if (result === undefined || keyOf(place.text, read.data) !== undefined) return applied;
  const columns = rowKeyAt(place, read.data).map(({ column }) => column);
  const text = addPrimaryKey(result.text, read.data, columns);
  return { ...applied, result: placeIn(text, result, result.diagram.steps.indexOf(result.at)) };
}

/** Replaces the check after a statement, such as `stop if status = 'sold'`. Without tests, removes it. */
export function setCheck(place: StepPlace, action: string, tests: readonly Test[]): AppliedLine {
  const { check, index } = readPartAt(place);
  const own = statementText(unescaped(place.at.text), index);
  const old = check === undefined ? undefined : rangeOf(check, own);
  const rest = old === undefined ? own : withoutRange(own, old);
  const end = placedStatements(rest)[0]?.wordsEnd ?? rest.length;
  const added = tests.length === 0 ? "" : `, and ${action} ${printTests(tests)}`;
  return writeStatement(place, spliced(rest, { start: end, end }, added));
}

/** Replaces the comparisons of any clause. A check keeps its action. */
export function setTests(
  place: StepPlace,
  clause: TestClause,
  tests: readonly Test[],
): AppliedLine {
  return clause === "check"
    ? setCheck(place, slotsOf(place.at, readPartAt(place)).checkAction, tests)
    : setValues(place, clause, tests);
}

/** Makes a statement a Redis command. The phrases that the command does not say itself stay. */
export function setCommand(place: StepPlace, command: readonly string[]): AppliedLine {
  const read = readPartAt(place);
  const [old] = slotsOf(place.at, read).command ?? [];
  const code = codeOf(place.at, read);
  if (code !== undefined && old === command[0])
    return writeStatement(place, withCode(place, code.replace(RESULT_NAME, ""), command.join(" ")));
  const kept = [...read.attributes].filter(
    ([name]) =>
      !["mode", "set", "where", "if", "guard", "column", "ttl", "onConflict"].includes(name),
  );
  const phrases = printPart({ verb: "", data: "", attributes: new Map(kept) });
  return writeStatement(place, [command.join(" "), phrases].filter(Boolean).join(", "));
}

/** Starts a provider's call with an action such as `authorize`, in place of `call` or another action. */
export function setProviderAction(place: StepPlace, action: string): AppliedLine {
  const { index, data } = readPartAt(place);
  const own = statementText(unescaped(place.at.text), index);
  const rest = own
    .slice(actionIn(own).length)
    .replace(/^call\b/i, "")
    .trim();
  // Only `call` alone stands for the problem's one provider, whatever its box is named.
  const applied = writeStatement(place, `${action} ${rest}`.replace(" ,", ",").trim());
  const isSame = applied.result && readPartAt(applied.result).data === data;
  return isSame
    ? applied
    : writeStatement(place, `${action} call ${rest}`.replace(" ,", ",").trim());
}

function readPartAt(place: StepPlace): ReadPart {
  return readingAt(place, place.at).parts[place.part ?? 0] as ReadPart;
}

/** The statement's text with other code, and the same phrases after it. */
function withCode(place: StepPlace, old: string, code: string): string {
  const own = statementText(unescaped(place.at.text), readPartAt(place).index);
  return spliced(own, rangeOf(old, own) ?? { start: 0, end: own.length }, code);
}

/** Prints a statement in plain words with new values: `read seats where seatID = :seatId, with a lock`. */
function inWords(place: StepPlace, clause: ValueClause, tests: readonly Test[]): string {
  const read = readPartAt(place);
  const part = withoutDerivedGuard(lineOf(place).parts[place.part ?? 0] as LinePart);
  const old = slotsOf(place.at, read);
  const [set, where] = clause === "set" ? [tests, old.where] : [old.set, tests];
  const attributes = new Map(part.attributes);
  for (const name of ["set", "where"]) attributes.delete(name);
  if (read.statement?.kind === "access" && read.statement.condition) attributes.delete("if");
  // Only an existing row can meet a condition.
  if (isExecuted(place) && part.verb === "write" && where.length > 0 && !attributes.has("mode"))
    attributes.set("mode", "update");
  const bare = printPart({ ...part, attributes, statement: undefined });
  const [, operation = "", phrases = ""] = /^(\S+ [^\s,]+)[ ,]*(.*)/.exec(bare) ?? [];
  const stated = withValues(withValues(operation, "set", set), "where", where);
  return [stated, phrases].filter(Boolean).join(stated === operation && !part.check ? " " : ", ");
}

/** Replaces one statement of the step's label. Refuses a text that kata could not read back. */
function writeStatement(place: StepPlace, statement: string): AppliedLine {
  const board = readBoard(place.text);
  const [from, to] = [findBox(board, place.at.from), findBox(board, place.at.to)];
  const { index } = readPartAt(place);
  const label = withStatement(unescaped(place.at.text), index, statement);
  const reading = from && to && new LabelEditor(place, { from, to }).read(label);
  if (!from || !to || !reading || reading.ambiguities.length > 0)
    return {
      notes: [{ rule: "impossible", params: { name: statement } }],
      ignored: [],
      offers: [],
    };
  const parts = partsOf(reading, { from, to }, false).map((part, at) =>
    reading.parts[at]?.index === index ? { ...part, text: statement } : part,
  );
  // The attributes of an enclosing block, such as `opt after 10s`, stay.
  for (const { attributes } of parts)
    for (const [name, value] of attributesFromBlock(place, place.at))
      attributes.set(name, attributes.get(name) ?? value);
  return writeStep(place, { parts, timing: lineOf(place).timing });
}
