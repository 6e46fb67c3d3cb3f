import { findName, singular } from "../../designs/text/names.ts";
import { readSignatures } from "../../designs/syntax/api/read-signatures.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import { fenceBody } from "../../designs/syntax/board/edit-lines.ts";
import { type OperationText, operationText, withOperationText } from "../edit/edit-operation.ts";
import { findTable, tablesIn, writeTable } from "../../designs/syntax/board/edit-tables.ts";
import type { LinePart, LinePlace } from "./step-line.ts";
import { addedAtEnd, addedInBrackets, waysToAdd } from "./ways-to-add.ts";

/* The user's columns and API parameters, which a phrase can name or add. */

export function columnsOf(text: string, data: string): string[] {
  return findTable(text, data)?.columns.map(({ name }) => name) ?? [];
}

/** The columns of a table's primary key or partition key. Undefined if it has none. */
export function keyOf(text: string, data: string): readonly string[] | undefined {
  const { keys = [] } = findTable(text, data) ?? {};
  return keys.find(({ kind }) => kind === "primary" || kind === "partition")?.columns;
}

/** States a table's primary key. Returns the text unchanged if no edit does that. */
export function addPrimaryKey(text: string, data: string, columns: readonly string[]): string {
  const table = findTable(text, data);
  if (table === undefined) return text;
  const definition = fenceBody(text, table.ownPlace).trimEnd();
  for (const candidate of waysToAdd(definition, `primary key(${columns.join(", ")})`)) {
    const sheet = writeTable(text, table.ownPlace, candidate)?.text ?? text;
    if (keyOf(sheet, data)?.length === columns.length) return sheet;
  }
  return text;
}

/** The unique columns of all tables, with `rides.id` as `ride_id`. */
export function storedIds(text: string): string[] {
  return tablesIn(text).flatMap((table) =>
    table.columns
      .filter(({ isUnique }) => isUnique)
      .map(({ name }) => (name === "id" ? `${singular(table.name.toLowerCase())}_id` : name)),
  );
}

function parametersOf(place: LinePlace): string[] {
  return parametersIn(operationAt(place)?.own ?? "");
}

/**
 * Adds a column to a table, or makes it unique. Creates a missing table.
 * Returns the text unchanged if no edit gives the table that column and keeps its other columns.
 */
export function addColumn(text: string, data: string, name: string, isUnique: boolean): string {
  const table = findTable(text, data);
  const oldColumns = columnsOf(text, data);
  const existing = findName(oldColumns, name);
  const isDone = (sheet: string): boolean => {
    const columns = findTable(sheet, data)?.columns ?? [];
    const hasColumn = columns.some(
      (it) => it.name === (existing ?? name) && (it.isUnique || !isUnique),
    );
    return hasColumn && oldColumns.every((old) => columns.some((it) => it.name === old));
  };
  if (isDone(text)) return text;

  const definition = table ? fenceBody(text, table.ownPlace).trimEnd() : `${data}(id pk)`;
  const newColumn = isUnique ? `${name} unique` : name;
  const entry = existing ? `unique(${existing})` : newColumn;
  // Try the unchanged definition first, because a new table already has the column `id`.
  for (const candidate of [definition, ...waysToAdd(definition, entry)]) {
    const sheet = writeTable(text, table?.ownPlace, candidate)?.text ?? text;
    if (isDone(sheet)) return sheet;
  }
  return text;
}

/**
 * Adds a parameter to the request's API operation, if the user has written that operation. Tries several
 * positions, and returns the text unchanged if the parser finds the parameter in none of them.
 */
export function addParameter(place: LinePlace, name: string): string {
  const { text, subject } = place;
  const lines = operationAt(place);
  if (!lines?.own || findName(parametersIn(lines.own), name)) return text;
  const [request = "", response = ""] = lines.own.split(/( *(?:->|→|=>).*)/s);
  const withNewBody = `${request} {${name}}`;
  const candidates = [...addedInBrackets(request, name), withNewBody, addedAtEnd(request, name)];
  for (const candidate of candidates) {
    const own = candidate + response;
    if (parametersIn(own).includes(name))
      return withOperationText(subject.system, text, { ...lines, own });
  }
  return text;
}

function operationAt({ text, subject, diagram }: LinePlace): OperationText | undefined {
  const id = subject.task.requests[diagram.id]?.operation;
  return id === undefined ? undefined : operationText(subject.system, text, id);
}

function parametersIn(operation: string): string[] {
  const fields = readSignatures(operation, 1).signatures.flatMap(({ takes }) => takes);
  return fields
    .filter(({ place }) => place !== "mention")
    .map(({ name }) => name.replace(/\W/g, "_"));
}

/**
 * Lists the names to suggest for a clause's slot: the columns of the part's table, the API's
 * parameters if the slot is a key, and all stored IDs if the part is not a data access.
 */
export function slotNames(
  { verb, data }: LinePart,
  place: LinePlace,
  isKey: boolean,
): { label: string; detail: string }[] {
  const names = columnsOf(place.text, data).map((label) => ({
    label,
    detail: `column in ${data}`,
  }));
  if (isKey)
    names.push(...parametersOf(place).map((label) => ({ label, detail: "API parameter" })));
  if (!isAccess(verb))
    names.push(...storedIds(place.text).map((label) => ({ label, detail: "stored ID" })));
  return names.filter((it) => names.find(({ label }) => findName([label], it.label)) === it);
}
