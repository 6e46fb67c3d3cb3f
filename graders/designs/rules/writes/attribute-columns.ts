import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Step, isLocal } from "../../model/design.ts";
import { CLAIMANT } from "../../model/lock-names.ts";
import { commitTogether, isRecordOfKeys } from "../../model/retry-keys.ts";
import type { WrittenColumn } from "../../model/written-entity.ts";
import { isId, isTime, mentions } from "../../resolve/tables/column-kinds.ts";
import { columnNamed } from "../../resolve/tables/match-columns.ts";
import { hasFact } from "../../problem/products.ts";
import { type Diagnostic, diagnosticOf } from "../../text/diagnostic.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { normalizeName } from "../../text/names.ts";
import { distinct, type Finding, gate } from "../check.ts";
import { isDatabase } from "../tables/keyed-reads.ts";
import { rivalQuestion } from "../tables/rival-keys.ts";
import { isDescriptive, type StepTable, stepTableOf } from "../tables/step-columns.ts";
import { type ColumnAttribute, needsColumn } from "./column-messages.ts";
import {
  BUILT_IN_VERSION,
  CHANGING,
  hasWord,
  OFFSET,
  SET_LATER,
  STATUS,
  TAKEN,
  VERSION,
} from "./column-words.ts";
import { absentColumn, conditionColumn, statesItsColumns } from "./stated-columns.ts";
import { hasEarlierGuard } from "./uncovered-writes.ts";

type Name = "guard" | "key" | "state";

/** The columns of a table that could implement a step's `guard`, `key` or `state` attribute. */
interface Support {
  /** Columns whose name or role fits the attribute. */
  readonly fitting: readonly WrittenColumn[];
  /** Columns that kata cannot rule out. */
  readonly possible: readonly WrittenColumn[];
  /** Further columns, which count only if the step names them. */
  readonly nameable?: readonly WrittenColumn[];
}

/** Finds the steps whose guard, key or state has no column in their table. */
export function missingColumns(blueprint: Blueprint, name: Name): Finding[] {
  return readingsOf(blueprint, name).filter(({ rule }) => rule === "attribute-without-column");
}

/** Returns notes on which column kata assumed for an attribute at each step, or that it could not determine one. */
export function assumedColumns(blueprint: Blueprint, name: Name): Diagnostic[] {
  return readingsOf(blueprint, name)
    .filter(({ rule }) => rule !== "attribute-without-column")
    .map(diagnosticOf);
}

function readingsOf(blueprint: Blueprint, name: Name): Finding[] {
  const readings: Finding[] = [];
  // Rows that are deleted when they are done need no status.
  const deletes = name === "state" ? blueprint.steps.filter(({ isDelete }) => isDelete) : [];
  for (const route of blueprint.routes) {
    for (const step of route.steps) {
      const attribute = `${name}=${step.attributes[name]}`;
      if (!needsColumn(attribute) || !isKeptInRow(blueprint, route, step, attribute)) continue;
      if (deletes.some((it) => it.name === step.name && it.to === step.to)) continue;
      if (statesItsColumns(blueprint, route, step, attribute)) continue;
      const reading = readingAt(blueprint, route, step, attribute);
      if (reading !== undefined) readings.push(gate(reading, step));
    }
  }
  return distinct(readings);
}

/** Whether a step's attribute needs a column. It does not if the row's existence, another write or the product suffices. */
function isKeptInRow(
  blueprint: Blueprint,
  { steps }: Route,
  step: Step,
  attribute: ColumnAttribute,
): boolean {
  if (isLocal(step) || step.isDelete === true || step.name === "outbox") return false;
  if (attribute === "state=pending") return isDatabase(step);
  if (step.verb !== "write" || BUILT_IN_VERSION.test(step.attributes.column ?? "")) return false;
  if (attribute.startsWith("key") && hasFact(step.from, "checkpoints")) return false;
  const writes = steps.filter(({ verb }) => verb === "write");
  if (attribute === "key=row") return needsKeyColumn(blueprint, step, writes);
  if (attribute === "key=offset") return needsOffsetColumn(blueprint, step, writes);
  const namesColumn = namedColumn(step, attribute) !== undefined;
  if (step.attributes.mode === "update" && namesColumn) return true;
  if (attribute === "guard=unique" && commitsWithUniqueRow(blueprint, step, writes)) return false;
  if (attribute === "guard=state" && isLockRow(blueprint, step)) return false;
  return isDatabase(step) || namesColumn;
}

/** Whether a write adds to a total that must count each event once, while no other write can store the idempotency key. */
function needsKeyColumn(blueprint: Blueprint, step: Step, writes: readonly Step[]): boolean {
  const { mode, guard } = step.attributes;
  const isSum =
    mode === "add" && guard !== "version" && blueprint.data(step.name).once !== undefined;
  const mayStoreKey = (it: Step): boolean =>
    it !== step &&
    (commitTogether(it, step, writes) || (isRecordOfKeys(it) && it.line < step.line));
  return isSum && !writes.some(mayStoreKey);
}

/** Whether a write is unsafe to repeat without the consumer's offset, while no write of other data can store that offset. */
function needsOffsetColumn(blueprint: Blueprint, step: Step, writes: readonly Step[]): boolean {
  const { mode } = step.attributes;
  const isSum = mode === "add" && blueprint.data(step.name).once !== undefined;
  const needsOffset = isDatabase(step) ? mode !== "overwrite" : isSum;
  const mayStoreOffset = (it: Step): boolean =>
    it.name !== step.name &&
    (hasWord(it, OFFSET) || commitTogether(it, step, writes)) &&
    stepTableOf(blueprint, it) === undefined;
  return needsOffset && !writes.some(mayStoreOffset);
}

/** Whether a write shares its transaction with a write of other data, whose unique key may stop a concurrent request. */
function commitsWithUniqueRow(blueprint: Blueprint, step: Step, writes: readonly Step[]): boolean {
  const mayRefuseSecond = ({ name }: Step): boolean =>
    name !== step.name &&
    name !== "outbox" &&
    !rivalQuestion(blueprint, blueprint.data(name).entity ?? name);
  return writes.filter(mayRefuseSecond).some((it) => commitTogether(it, step, writes));
}

/** Whether a write takes a lock by creating a row, so that the row's existence is its status. */
function isLockRow(blueprint: Blueprint, { name, attributes }: Step): boolean {
  const isCreated = attributes.mode === "insert" || attributes.ttl !== undefined;
  return blueprint.data(name).loss === "harmless" && isCreated;
}

/** Returns the column that a step names for this attribute. `column` belongs to `key=caller` first, then to the guard. */
function namedColumn(step: Step, attribute: ColumnAttribute): string | undefined {
  const { key, guard, mode, column } = step.attributes;
  const isCondition = attribute === "guard=state" || attribute === "guard=version";
  if (isCondition && (column === undefined || key === "caller")) return conditionColumn(step);
  if (key === "caller") return undefined;
  const stated = mode === "add" ? [`guard=${guard}`, `key=${key}`] : [`guard=${guard}`];
  const meant = stated.find(needsColumn) ?? attribute;
  return meant === attribute ? column : undefined;
}

function readingAt(
  blueprint: Blueprint,
  route: Route,
  step: Step,
  attribute: ColumnAttribute,
): Diagnostic | undefined {
  const own = stepTableOf(blueprint, step);
  const params = { attribute, data: step.name };
  const notChecked: Diagnostic = { rule: "attribute-column-not-checked", params };
  if (own === undefined) return notChecked;
  const compares = route.task?.compares?.[step.name] ?? [];
  const { fitting, possible, nameable = [] } = supportFor(blueprint, compares, attribute, own);
  const named = namedColumn(step, attribute) ?? absentColumn(step, attribute, own.table);
  const wanted = attribute === "guard=state" ? compares[0] : undefined;
  const missing = {
    rule: "attribute-without-column",
    params: { ...params, table: own.table.name, named, wanted },
  } as const;
  if (named !== undefined) {
    const columns = [...fitting, ...possible, ...nameable];
    const column = columnNamed({ ...own.table, columns }, named);
    if (column === undefined && columnNamed(own.table, named) !== undefined)
      return { ...missing, params: { ...missing.params, isUnfit: true } };
    if (column === undefined) return missing;
    // A unique key stops an update only if that update sets the key.
    const isCondition =
      attribute === "guard=unique"
        ? step.attributes.mode === "update"
        : attribute.startsWith("guard");
    const isSubstitute =
      attribute === "guard=unique" || compares.slice(1).some((it) => own.roles.get(it) === column);
    if (fitting.includes(column) && !(isCondition && isSubstitute)) return undefined;
    if (!isCondition || hasEarlierGuard(blueprint, route, step)) return notChecked;
    const changes = isChangedByRival(own, compares, column) ?? linksRows(blueprint, route, column);
    if (changes === false || (changes === undefined && isFixed(blueprint, own, column)))
      return { ...missing, params: { ...missing.params, isUnfit: true } };
    if (changes === true) return notChecked;
    const reason = `two concurrent writes may leave \`${own.table.name}.${named}\` unchanged, and then both succeed`;
    const params = { reason, isQuestion: false, request: route.request, data: step.name };
    return { rule: "flaw-not-checked", params };
  }
  const [column, ...others] = fitting;
  if (column !== undefined && others.length === 0)
    return { rule: "attribute-column-assumed", params: { ...params, column: column.name } };
  return fitting.length + possible.length === 0 ? missing : notChecked;
}

/** Whether the winner of a race changes a column, so that a condition on it stops the loser. Undefined if kata cannot tell. */
function isChangedByRival(
  { roles, unknown }: StepTable,
  compares: readonly string[],
  column: WrittenColumn,
): boolean | undefined {
  const [wanted = "status"] = compares;
  if (hasWord(column, VERSION) || roles.get(wanted) === column) return true;
  if (column.isPrimary) return false;
  if (column === roles.get("status")) return wanted === "status";
  // A fallback in `compares` for a status names the row's holder, and so changes. One for a count may be a fixed limit.
  const isCompared = compares.some((it) => roles.get(it) === column);
  if (isCompared && (wanted === "status" || !roles.has(wanted))) return true;
  const name = normalizeName(column.name);
  const isHolder = TAKEN.test(name) || (CLAIMANT.test(name) && unknown.includes(column));
  if (wanted === "status" && (isHolder || hasWord(column, STATUS))) return true;
  return hasWord(column, CHANGING) || undefined;
}

/** Whether a column that the problem defines stays the same as its row's status advances, like a trip's pickup. */
function isFixed({ task }: Blueprint, { roles }: StepTable, column: WrittenColumn): boolean {
  const [role] = [...roles].find(([, it]) => it === column) ?? [];
  if (role === undefined || !roles.has("status")) return false;
  if (isId(column) || isTime(column) || hasWord({ name: role }, SET_LATER)) return false;
  const compared = Object.values(task.requests).flatMap((it) => Object.values(it.compares ?? {}));
  return !compared.flat().includes(role);
}

/** True if a column refers to a row that the same request writes or competes for, as a trip does to its driver. */
function linksRows(blueprint: Blueprint, route: Route, column: WrittenColumn): true | undefined {
  const written = route.steps.filter(({ verb }) => verb === "write").map(({ name }) => name);
  const data = [...written, ...(route.task?.contested ?? [])];
  const names = data.flatMap((name) => [name, blueprint.data(name).entity ?? name]);
  return (isId(column) && mentions(column, names)) || undefined;
}

/** Finds the columns that could implement an attribute. `compares` lists the roles that a guard may test, best first. */
function supportFor(
  blueprint: Blueprint,
  compares: readonly string[],
  attribute: ColumnAttribute,
  own: StepTable,
): Support {
  const { table, roles } = own;
  const values = table.columns.filter((it) => !it.isPrimary && !isDescriptive(it));
  const unknown = own.unknown.filter(({ isPrimary }) => !isPrimary);
  const statuses = values.filter(
    (it) => hasWord(it, STATUS) || it === (roles.get("status") ?? roles.get("state")),
  );
  const versions = table.columns.filter(
    (it) => hasWord(it, VERSION) || it === roles.get("version"),
  );
  const [wanted] = roles.size === 0 ? [] : compares;
  const compared = compares.flatMap((role) => roles.get(role) ?? []);
  const times = values.filter(isTime);
  const nameable =
    wanted === undefined ? values : [compared, statuses, versions, times, unknown].flat();
  switch (attribute) {
    case "state=pending":
      // A timestamp or a reference can also mark a row as pending, by staying empty until the row is done.
      return {
        fitting: statuses,
        possible: own.unknown,
        nameable: [...times, ...values.filter(isId)],
      };
    case "guard=state": {
      if (wanted === undefined)
        return {
          fitting: statuses,
          possible: table.columns.filter((it) => !isDescriptive(it)),
          nameable: versions,
        };
      const fitting = STATUS.test(wanted) && statuses.length > 0 ? statuses : compared;
      return { fitting, possible: unknown, nameable: fitting.length > 0 ? nameable : versions };
    }
    case "guard=version": {
      // A number that only moves one way, such as the highest bid, serves as a version.
      const numbers = [...unknown, ...compared].filter(
        (it) => !isId(it) && !isTime(it) && !statuses.includes(it),
      );
      return { fitting: versions, possible: roles.size === 0 ? values : numbers, nameable };
    }
    case "guard=unique": {
      const unique = table.columns.filter(({ isUnique }) => isUnique);
      // A row with a name or a title exists before it is reserved, so the write is an update, which no primary key rejects.
      const isUpdate =
        wanted !== undefined && table.columns.some((it) => isDescriptive(it) && !isTime(it));
      const fitting = isUpdate ? unique.filter((it) => values.includes(it)) : unique;
      return { fitting, possible: unique.length === 0 ? table.columns : [] };
    }
    case "key=row":
      return keySupport(blueprint, attribute, own);
    case "key=offset":
      return { ...keySupport(blueprint, attribute, own), nameable: versions };
  }
}

/** Returns the columns, in any table, that could record what was already counted: an idempotency key or an offset. */
function keySupport({ design }: Blueprint, attribute: ColumnAttribute, own: StepTable): Support {
  const { tables, placements } = design.keys.model;
  const bound = [...placements.values()].flat().map((it) => it.table);
  const beside = tables.filter((it) => !bound.includes(it)).flatMap(({ columns }) => columns);
  const fitting =
    attribute === "key=row"
      ? own.table.columns.filter(({ name }) => purposeOf(name) === "key")
      : tables.flatMap(({ columns }) => columns).filter((it) => hasWord(it, OFFSET));
  return { fitting, possible: [...own.unknown, ...beside].filter((it) => !isTime(it)) };
}
