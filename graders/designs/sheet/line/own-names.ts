import { findName, singular } from "../../text/names.ts";
import { readSignatures } from "../api/read-signatures.ts";
import { isAccess } from "../reader/verb-table.ts";
import { fenceBody } from "../edit/edit-lines.ts";
import { type OperationText, operationText, withOperationText } from "../edit/edit-operation.ts";
import { findTable, tablesIn, writeTable } from "../edit/edit-tables.ts";
import type { LinePart, LinePlace } from "./step-line.ts";

/* The user's columns and API parameters, which a phrase can name or add. */

export function columnsOf(text: string, data: string): string[] {
  return findTable(text, data)?.columns.map(({ name }) => name) ?? [];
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

/** Adds a column to a table, or makes it unique. Creates a missing table. */
export function addColumn(text: string, data: string, name: string, isUnique: boolean): string {
  const table = findTable(text, data);
  const columns = columnsOf(text, data);
  const existing = findName(columns, name);
  const isDone = (sheet: string): boolean =>
    findTable(sheet, data)?.columns.some(
      (it) => it.name === (existing ?? name) && (it.isUnique || !isUnique),
    ) === true && columns.every((it) => columnsOf(sheet, data).includes(it));
  const old = table ? fenceBody(text, table.ownPlace).trimEnd() : `${data}(id pk)`;
  const entry = existing ? `unique(${existing})` : isUnique ? `${name} unique` : name;
  const sheets = [old, ...withEntry(old, entry)].map(
    (it) => writeTable(text, table?.ownPlace, it)?.text ?? text,
  );
  return [text, ...sheets].find(isDone) ?? text;
}

/** Adds a parameter to the request's API operation, if the user has written that operation. */
export function addParameter(place: LinePlace, name: string): string {
  const { text, subject } = place;
  const lines = operationAt(place);
  if (!lines?.own || findName(parametersIn(lines.own), name)) return text;
  const [request = "", response = ""] = lines.own.split(/( *(?:->|→|=>).*)/s);
  const requests = withEntry(request, name).toSpliced(-1, 0, `${request} {${name}}`);
  const own = requests.map((it) => it + response).find((it) => parametersIn(it).includes(name));
  return own === undefined
    ? text
    : withOperationText(subject.system, text, subject.edition, { ...lines, own });
}

/** Each way to add an entry to a list. Tables and operations have many notations, so the caller parses the results. */
export function withEntry(list: string, entry: string): string[] {
  const ends = [...list.matchAll(/(?<!\/\{\w*),?\s*[)}]/g)].map(({ index }) => index);
  const outerEnds = ends.filter(
    (end) =>
      list.slice(0, end).split(/[({]/).length - list.slice(0, end).split(/[)}]/).length === 1,
  );
  const inside = outerEnds.map((end) => `${list.slice(0, end)}, ${entry}${list.slice(end)}`);
  const bullet = /\n([\s*-]*).*$/.exec(list)?.[1];
  return [...inside, bullet === undefined ? `${list}, ${entry}` : `${list}\n${bullet}${entry}`];
}

function operationAt({ text, subject, diagram }: LinePlace): OperationText | undefined {
  const id = subject.task.requests[diagram.id]?.operation;
  return id === undefined ? undefined : operationText(subject.system, text, subject.edition, id);
}

function parametersIn(operation: string): string[] {
  const fields = readSignatures(operation, 1).signatures.flatMap(({ takes }) => takes);
  return fields
    .filter(({ place }) => place !== "mention")
    .map(({ name }) => name.replace(/\W/g, "_"));
}

/** The columns of a part's table. A key can also come from the API, or from another table. */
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
