import {
  consumerOf,
  type Design,
  type Step,
  type Path,
  stepNameOf,
  stepsBefore,
} from "../../model/design.ts";
import { mapSteps } from "../../model/map-steps.ts";
import type { WrittenEntity, WrittenKey } from "../../model/written-entity.ts";
import type { Attributes } from "../../problem/attributes.ts";
import type { DesignTask } from "../../problem/design-parts.ts";
import { isLookalike, purposeOf } from "../../text/field-purpose.ts";
import { findName, isSameName, singular } from "../../text/names.ts";
import type { PassContext } from "../pass.ts";
import type { Proposals } from "./propose/proposals.ts";
import { withAttribute } from "../../syntax/drawing/step-label.ts";
import { isId } from "../tables/column-kinds.ts";

type Sheet = Pick<Design, "paths" | "keys" | "pickable">;

interface UniqueId {
  readonly name: string;
  readonly column: string;
  readonly isRowId: boolean;
  readonly isPartOfKey: boolean;
}

/** A step that names its idempotency key, with the context in which that name is looked up. */
interface KeyScope {
  readonly sheet: Sheet;
  readonly path: Path;
  readonly step: Step;
  /** The steps of the path that run before this step. */
  readonly earlier: readonly Step[];
  /** The fields that the request's API operation takes. */
  readonly inputs: readonly string[];
  readonly tableOf: (step: Step) => WrittenEntity | undefined;
}

type KeyEntry = [name: string, attributes: Attributes];

/**
 * Replaces each named idempotency key, such as `key=by:ride_id`, with the kind of key that it is
 * according to the tables and the API. Asks the user if neither has that name. Keys are resolved in order, since a key
 * may be stored by an earlier step.
 */
export function resolveNamedKeys(paths: readonly Path[], context: PassContext): readonly Path[] {
  const path = paths.find(({ steps }) => steps.some(namesKey));
  const step = path?.steps.find(namesKey);
  if (path === undefined || step === undefined) return paths;
  const { assignment, keys, pickable, proposals } = context;
  const keyName = (step.attributes.key ?? "").slice("by:".length);
  const possible = possibleKeys(assignment.task, { paths, keys, pickable }, path, step);
  const resolved = possible.get(findName([...possible.keys()], keyName) ?? "");
  if (resolved === undefined) {
    const shared = sharedIds(assignment.task, keys, path, step);
    const offered = [...possible.keys()].filter((it) => findName(shared, it) === undefined);
    askForKey(step, keyName, offered, proposals);
  }
  // A job's step has a copy in each request that starts the job, and all copies get the same key.
  const next = mapSteps(paths, (it) => {
    if (it.line !== step.line || it.attributes.key !== step.attributes.key || it.part !== step.part)
      return it;
    const { key: _, ...others } = it.attributes;
    return { ...it, keyName, attributes: { ...others, ...resolved } };
  });
  return resolveNamedKeys(next, context);
}

function namesKey({ attributes }: Step): boolean {
  return /^by:./.test(attributes.key ?? "");
}

/** The IDs of the rows that requests compete for, such as a seat. As the key of a call, rivals would share them. */
function sharedIds(task: DesignTask, { model }: Sheet["keys"], path: Path, step: Step): string[] {
  const { contested = [], doneAfter = {} } = task.requests[path.request ?? ""] ?? {};
  if (step.verb !== "call" || !Object.values(doneAfter).includes(stepNameOf(step))) return [];
  return contested
    .filter((name) => !(name in doneAfter))
    .flatMap((name) => model.placements.get(task.data[name]?.entity ?? "")?.[0]?.table ?? [])
    .flatMap(uniqueIdsOf)
    .flatMap(({ name, isRowId }) => (isRowId ? name : []));
}

function askForKey(step: Step, name: string, possible: string[], proposals: Proposals): void {
  const names = possible.filter((it) => !isSameName(it, "id"));
  const values = [...names.map((it) => `by:${it.replace(/\W/g, "_")}`), "none"];
  proposals.add(
    step.line,
    { rule: "confirm-key", params: { name } },
    values.map((value) => [`key=${value}`, ""]),
    (line, answer) => withAttribute(line, step.part, "key", answer.slice("key=".length)),
    "rule",
  );
}

/**
 * Lists the columns and API fields that a step could use as its idempotency key, each with
 * the attributes that it resolves to.
 */
function possibleKeys(
  task: DesignTask,
  sheet: Sheet,
  path: Path,
  step: Step,
): Map<string, Attributes> {
  const { placements, tables } = sheet.keys.model;
  const tableOf = ({ name, ownName = name }: Step): WrittenEntity | undefined =>
    placements.get(task.data[name]?.entity ?? "")?.[0]?.table ??
    tables.find((table) => isSameName(table.name, ownName));
  const operation = task.requests[path.request ?? ""]?.operation ?? "";
  const { inputs = [] } = sheet.pickable.operations.get(operation) ?? {};
  const scope = { sheet, path, step, earlier: stepsBefore(step, path.steps), inputs, tableOf };

  const keys = new Map<string, Attributes>();
  for (const field of inputs.filter(isKeyName)) keys.set(field, { key: "caller" });
  const own = step.verb === "write" ? tableOf(step) : undefined;
  if (own !== undefined && step.attributes.mode !== "add")
    return new Map([...keys, ...keysOfOwnRow(own, scope)]);

  // An increment, or a step without a table, has no row of its own to use as the key, so offer the IDs of other rows.
  for (const { name } of idsOfOtherRows(own, scope))
    if (!keys.has(name)) keys.set(name, { key: "row" });
  // A bare `id` means the ID of the other table that the request used most recently.
  const last = scope.earlier.map(tableOf).findLast((it) => it !== undefined && it !== own);
  if (last !== undefined && uniqueIdsOf(last).some(({ isRowId }) => isRowId))
    keys.set("id", { key: "row" });
  return keys;
}

/** The unique IDs of the tables other than `own` that this path uses, or that any path writes. */
function idsOfOtherRows(
  own: WrittenEntity | undefined,
  { sheet, path, tableOf }: KeyScope,
): UniqueId[] {
  // Ignore writes to a search index, which only copy a row.
  const writes = sheet.paths
    .flatMap(({ steps }) => steps)
    .filter(({ verb, to }) => verb === "write" && to.kind !== "search");
  const others = [...path.steps, ...writes]
    .flatMap((it) => tableOf(it) ?? [])
    .filter((it) => it !== own);
  const ids = others.flatMap(uniqueIdsOf);
  // One column of a composite key is not unique. It stands for the whole key if it tells the rows of one parent apart,
  // or if there is no other ID.
  const { tables } = sheet.keys.model;
  const wholeKeys = ids.filter((it) => !it.isPartOfKey || endsItsOnlyKey(tables, it.column));
  return wholeKeys.length > 0 ? wholeKeys : ids;
}

/**
 * Whether a column ends each unique key that has it, and those are all in one table, like `hold_id` in `(event_id,
 * hold_id)`. A column that is in the keys of several tables names something that many rows share.
 */
function endsItsOnlyKey(tables: readonly WrittenEntity[], column: string): boolean {
  const isIt = (name = ""): boolean => isSameName(name, column);
  const [owner, other] = tables.filter(
    (table) =>
      table.columns.some((it) => it.isUnique && isIt(it.name)) ||
      isIt(`${singular(table.name)}_id`),
  );
  const keys = owner?.keys.filter(({ kind, columns }) => kind !== "index" && columns.some(isIt));
  return other === undefined && keys?.every(({ columns }) => isIt(columns.at(-1))) === true;
}

/**
 * Lists the unique IDs of the table that a step writes, each with the source of its value: the caller sends it
 * (`caller`), it is already stored (`row`), or each attempt generates a new value (`fresh`).
 */
function keysOfOwnRow(own: WrittenEntity, scope: KeyScope): KeyEntry[] {
  const { sheet, path, step, earlier, inputs } = scope;
  const followsEvent = path.request === undefined || consumerOf(step) !== undefined;
  const isWrittenEarlier = earlier.some((it) => it.verb === "write" && it.name === step.name);
  const remembered = rememberedColumns(scope);
  const otherIds = sheet.keys.model.tables
    .filter((it) => it !== own)
    .flatMap(uniqueIdsOf)
    .map(({ name }) => name);
  const keys: KeyEntry[] = [];
  for (const { name, column, isRowId } of uniqueIdsOf(own)) {
    const storedNames = isRowId ? remembered : [...remembered, ...otherIds];
    const isStored = followsEvent || isWrittenEarlier || findName(storedNames, name) !== undefined;
    const isParentId = isStored && !isKeyName(name);
    const isNamedAsCallersKey = isKeyName(name) && !followsEvent;
    for (const alias of isRowId ? [name, "id"] : [name]) {
      const isSent = [name, alias].some((it) => findName(inputs, it) !== undefined);
      if ((isSent || isNamedAsCallersKey) && !isParentId)
        keys.push([alias, { key: "caller", column }]);
      else keys.push([alias, { key: isStored ? "row" : "fresh" }]);
    }
  }
  return keys;
}

/**
 * Lists the columns whose values survive a retry, because an earlier step stores their row
 * under the client's idempotency key.
 */
function rememberedColumns({ earlier, tableOf }: KeyScope): string[] {
  return earlier
    .filter((it) => it.verb === "write" && it.attributes.key === "caller" && it.branch === "always")
    .flatMap((it) => tableOf(it)?.columns ?? [])
    .map(({ name }) => name);
}

/**
 * Lists a table's unique ID and key columns, with `rides.id` named `ride_id`. Omits user
 * IDs, which are the same for all of a user's requests.
 */
function uniqueIdsOf(table: WrittenEntity): UniqueId[] {
  const rowId = `${singular(table.name.toLowerCase())}_id`;
  return table.columns
    .filter(
      (it) => it.isUnique && (isId(it) || isKeyName(it.name) || /key|token|hash/i.test(it.name)),
    )
    .map(({ name: column }) => {
      const name = isSameName(column, "id") ? rowId : column;
      const isRowId = isSameName(name, rowId);
      return { name, column, isRowId, isPartOfKey: !isRowId && isOnlyPartOfKeys(table, column) };
    })
    .filter(({ name }) => purposeOf(name) !== "user");
}

/** Whether a column is unique only in combination with another entity's ID, so that its own values repeat. */
function isOnlyPartOfKeys({ keys, columns }: WrittenEntity, column: string): boolean {
  const otherIds = columns.filter(
    (it) => it.name !== column && isId(it) && purposeOf(it.name) !== "user",
  );
  const own = keys.filter((key) => key.kind !== "index" && key.columns.includes(column));
  const hasOtherId = (key: WrittenKey): boolean =>
    otherIds.some(({ name }) => key.columns.includes(name));
  return !isKeyName(column) && own.length > 0 && own.every(hasOtherId);
}

function isKeyName(name: string): boolean {
  return purposeOf(name) === "key" && !isLookalike(name);
}
