import { ancestorsOf, type Step } from "../../model/design.ts";
import type { WrittenEntity } from "../../model/written-entity.ts";
import { isLookalike, purposeOf } from "../../text/field-purpose.ts";
import { isSameName, lastWord, nameWords } from "../../text/names.ts";
import { isTime } from "./column-kinds.ts";

/**
 * Matches the first word of a column that holds the request's own idempotency key. It excludes the key
 * of another operation, such as `payment_idempotency_key` in a table of trips.
 */
const KEY_WORD = /^(?:idem|dedup|nonce|once|req|client|retry)/;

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

/** Whether a column is the row's own ID, for which the server may make a new value in each attempt. */
function isOwnId(table: string, column: string): boolean {
  return [table, ""].some((it) => isSameName(`${it} id`, column)) || lastWord(column) === "uuid";
}

/**
 * The columns of a unique key that an insert fills only from parameters, such as `sectionId, studentId`. It rejects a
 * retry. A key with the row's own ID does not count, since the server may make a new one for each attempt.
 */
export function naturalKeyOf(
  { statement }: Step,
  { name, keys }: WrittenEntity,
): string | undefined {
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
