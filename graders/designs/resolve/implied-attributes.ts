import {
  ancestorsOf,
  type Step,
  isCacheRead,
  isDurableWrite,
  type Path,
  type SheetKeys,
} from "../model/design.ts";
import { relinked, withAttributes } from "../model/map-steps.ts";
import type { WrittenEntity } from "../model/written-entity.ts";
import type { AttributeName } from "../problem/attributes.ts";
import type { DesignTask } from "../problem/design-parts.ts";
import { isLookalike, purposeOf } from "../text/field-purpose.ts";
import { isSameName, lastWord, nameWords } from "../text/names.ts";
import type { PassContext } from "./pass.ts";
import { isTime } from "./tables/column-kinds.ts";

/**
 * Matches the first word of a column that holds the request's own idempotency key. It excludes the key
 * of another operation, such as `payment_idempotency_key` in a table of trips.
 */
const KEY_WORD = /^(?:idem|dedup|nonce|once|req|client|retry)/;
export const CACHE_DIRECTIVE: RegExp = /no-store|no-cache|max-age=(\d+)(?=$|, |[;)}"])/im;
const ABOUT_CACHING = /(?<!no-)cach(?!e-control)|max-age(?!=0)|\b(?:expires|keeps?|kept|ttl)\b/i;

/** A step attribute that is inferred from the worksheet's tables or API. `written` quotes the text that implies it. */
interface Implied {
  readonly step: Step;
  readonly name: AttributeName;
  readonly value: string;
  readonly written: string;
  /** The table, if `written` is one of its columns. */
  readonly table?: string;
}

/**
 * Adds to steps the attributes that the tables and the API imply, so that no rule asks for
 * them again. Each added attribute gets a remark.
 */
export function addImpliedAttributes(
  paths: readonly Path[],
  { assignment: { task }, keys, remarks }: PassContext,
): Path[] {
  return paths.map((path) => {
    const all = [...fromTables(task, keys, path), ...fromApi(task, keys, path)];
    for (const { step, ...params } of all)
      remarks.push({ line: step.line, rule: "attribute-implied", params });
    const steps = relinked(path.steps, (step) =>
      all
        .filter((it) => it.step === step)
        .reduce((before, { name, value }) => withAttributes(before, { [name]: value }), step),
    );
    return { ...path, steps };
  });
}

function fromTables(
  task: DesignTask,
  { model, operations }: SheetKeys,
  { request = "", steps }: Path,
): Implied[] {
  const writes = steps.filter(({ verb, branch }) => verb === "write" && branch !== "rare");
  const statesKey = writes.some(({ attributes }) => attributes.key !== undefined);
  const input = operations.get(task.requests[request]?.operation ?? "")?.input ?? "";
  const implied: Implied[] = [];
  for (const [name, { entity = "", once, writtenBy }] of Object.entries(task.data)) {
    const step = writes.find((it) => it.name === name && isDurableWrite(it));
    const [main] = model.placements.get(entity) ?? [];
    if (step === undefined || main === undefined || main.field !== undefined) continue;
    const { table } = main;
    const key = statesKey ? undefined : callerKeyOf(step, table, input);
    const id = uuidKeyOf(table);
    const natural = statesKey || key !== undefined ? undefined : naturalKeyOf(step, table);
    // A user's own question has no operations that could say which columns the caller sends.
    if (
      natural !== undefined &&
      task.brief?.guarantees.some((it) => it.kind === "at most once" && it.request.id === request)
    )
      implied.push({ step, name: "key", value: "row", written: natural, table: table.name });
    if (key !== undefined && once !== undefined && writtenBy.includes(request))
      implied.push({ step, name: "key", value: "caller", written: key, table: table.name });
    if (
      id !== undefined &&
      step.attributes.id === undefined &&
      task.requests[request]?.creates?.includes(name)
    )
      implied.push({ step, name: "id", value: "uuid", written: id, table: table.name });
  }
  return implied;
}

/**
 * Finds the unique column in which a write stores the client's idempotency key. A `request_id` column may be an
 * ID that the server generates, so it counts only if the API operation's input has it too.
 */
export function callerKeyOf(write: Step, entity: WrittenEntity, input: string): string | undefined {
  const { name: table, columns } = entity;
  const isDenial = ({ attributes }: Step): boolean =>
    ["fresh", "none"].includes(attributes.key ?? "");
  if (ancestorsOf(write).some(isDenial)) return undefined;
  const keys = columns.filter(
    ({ name, isUnique }) => isUnique && purposeOf(name) === "key" && !isLookalike(name),
  );
  const isOwn = ([word = ""]: readonly string[]): boolean =>
    KEY_WORD.test(word) || nameWords(table).includes(word);
  const isFromClient = (name: string): boolean =>
    !/^req(?:uest)?_?id$/i.test(name) || /req(?:uest)?[ _-]?id|idempot/i.test(input);
  const named = keys.find(
    ({ name }) => isOwn(nameWords(name)) && isFromClient(name) && mayStore(write, name),
  );
  if (named !== undefined) return named.name;
  const isClientsKey = (name: string): boolean =>
    purposeOf(name) === "key" && !isLookalike(name) && isOwn(nameWords(name)) && isFromClient(name);
  return columnFilledWith(write, entity, isClientsKey);
}

/**
 * The column that an insert fills with such a parameter, whatever the column's name. It must be in a unique key whose
 * other columns a retry repeats too, so none may get the time or a new ID.
 */
function columnFilledWith(
  { statement }: Step,
  { name, keys }: WrittenEntity,
  isWanted: (parameter: string) => boolean,
): string | undefined {
  if (statement?.kind !== "access" || statement.effect !== "insert") return undefined;
  const parameterIn = (column: string): string | undefined => {
    const value = statement.set.find((it) => isSameName(it.column, column))?.value;
    return value?.kind === "param" ? value.name : undefined;
  };
  const hasWanted = (column: string): boolean => isWanted(parameterIn(column) ?? "");
  const isRepeated = (column: string): boolean =>
    hasWanted(column) ||
    (parameterIn(column) !== undefined && !isOwnId(name, column) && !isTime({ name: column }));
  return keys
    .filter(
      ({ kind, columns }) => (kind === "primary" || kind === "unique") && columns.every(isRepeated),
    )
    .flatMap(({ columns }) => columns)
    .find(hasWanted);
}

/** Whether a column is the row's own ID, which the server may make anew for each attempt. */
function isOwnId(table: string, column: string): boolean {
  return [table, ""].some((it) => isSameName(`${it} id`, column)) || lastWord(column) === "uuid";
}

/**
 * The columns of a unique key that an insert fills only from parameters, such as `sectionId, studentId`. It rejects a
 * retry. A key with the row's own ID does not count, since the server may make a new one for each attempt.
 */
function naturalKeyOf({ statement }: Step, { name, keys }: WrittenEntity): string | undefined {
  if (
    statement?.kind !== "access" ||
    statement.effect !== "insert" ||
    statement.onConflict?.set.length
  )
    return undefined;
  const isSent = (column: string): boolean =>
    !isOwnId(name, column) &&
    purposeOf(column) !== "key" &&
    statement.set.some((it) => isSameName(it.column, column) && it.value.kind === "param");
  return keys
    .find(({ kind, columns }) => (kind === "primary" || kind === "unique") && columns.every(isSent))
    ?.columns.join(", ");
}

/**
 * Whether a write may store the client's value in a column. A statement that lists its columns stores no other, and
 * `gen_random_uuid()` gives each attempt a new value.
 */
function mayStore({ statement, attributes }: Step, column: string): boolean {
  const { set = [], language } = statement?.kind === "access" ? statement : {};
  const value = set.find((it) => isSameName(it.column, column))?.value;
  if (value !== undefined)
    return value.kind !== "now" && !(value.kind === "call" && value.args.length === 0);
  const listsColumns = language === "sql" && set.length > 0 && set.every((it) => it.column !== "");
  return attributes.mode !== "add" && !listsColumns;
}

/**
 * Returns the table's primary key if it is a UUID and no other column is unique, apart from idempotency keys. If
 * another column is unique, such as a short code, the UUID says nothing about how that column is generated.
 */
function uuidKeyOf({ columns }: WrittenEntity): string | undefined {
  const [key, ...others] = columns.filter(
    (it) => it.isPrimary || (it.isUnique && purposeOf(it.name) !== "key"),
  );
  return key?.isPrimary && others.length === 0 && /uuid/i.test(key.type) ? key.name : undefined;
}

/** Whether an operation's text suggests that clients keep its response, as they keep a permanent redirect. */
export function mentionsCaching(text: string): boolean {
  return ABOUT_CACHING.test(text) || /\b30[18]\b|location|redirect|immutable/i.test(text);
}

/**
 * Infers the `browser` attribute (how long a browser caches the response) from the API's text.
 * A temporary redirect is not cached, unless a caching header says so.
 */
function fromApi(
  task: DesignTask,
  { operations }: SheetKeys,
  { request = "", steps }: Path,
): Implied[] {
  const { operation = "", maxAge } = task.requests[request] ?? {};
  const step = steps.find(({ from, to }) => from !== to);
  if (step === undefined || step.attributes.browser !== undefined) return [];
  if (maxAge === undefined || !steps.some(isCacheRead)) return [];
  const text = operations.get(operation)?.all ?? "";
  const [success = ""] = text.split(/(?<!=)\b[45]\d\d\b/);
  const temporary = /\b30[18]\b/.test(text) ? null : /\b30[237]\b/.exec(text);
  const [written, seconds = "0"] = CACHE_DIRECTIVE.exec(success) ?? temporary ?? [];
  // Infer nothing if the text says anything else about caching, since that may contradict the inferred value.
  if (written === undefined || ABOUT_CACHING.test(text.replace(written, ""))) return [];
  return [{ step, name: "browser", value: `${seconds}s`, written }];
}
