import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Hop, isLocal } from "../../design/design.ts";
import { commitTogether, isRecordOfKeys } from "../../design/retry-keys.ts";
import type { WrittenColumn } from "../../design/written-entity.ts";
import { isId, isTime } from "../../sheet/tables/column-kinds.ts";
import { columnNamed } from "../../sheet/tables/match-columns.ts";
import { hasFact } from "../../task/products.ts";
import { type Diagnostic, diagnosticOf } from "../../text/diagnostic.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { nameWords } from "../../text/names.ts";
import { countsIn, distinct, type Finding, gate, since } from "../check.ts";
import { isDatabase } from "../tables/keyed-reads.ts";
import { isDescriptive, type StepTable, tableOf } from "../tables/step-columns.ts";
import { type ColumnAttribute, needsColumn } from "./column-messages.ts";

type Name = "guard" | "key" | "state";

/** The columns that can support an attribute. */
interface Support {
  /** Those that fit by their name or role. */
  readonly fitting: readonly WrittenColumn[];
  /** Those that may fit, for all that kata knows. */
  readonly possible: readonly WrittenColumn[];
  /** Further columns, which count only if the step names them. */
  readonly nameable?: readonly WrittenColumn[];
  /** The task's name for the expected column. */
  readonly wanted?: string;
}

const STATUS =
  /^(?:status|state|stage|phase|verdict|outcome|result|is|done|pending|ready|paid|available|busy|closed|completed|finished|processed|published|sent|delivered)$/;
const VERSION =
  /^(?:version|ver|rev|revision|etag|seq|sequence|token|epoch|generation|hash|updated|modified)$/;
const OFFSET = /^(?:offset|checkpoint|position|lsn|seq|sequence|watermark|cursor|batch)$/;

/** Finds the steps whose guard, key or state has no column in their table. */
export function missingColumns(blueprint: Blueprint, name: Name): Finding[] {
  return readingsOf(blueprint, name).filter(({ rule }) => rule === "attribute-without-column");
}

/** The columns that kata has assumed for an attribute, and the steps for which it could not tell. */
export function assumedColumns(blueprint: Blueprint, name: Name): Diagnostic[] {
  return readingsOf(blueprint, name)
    .filter(({ rule }) => rule !== "attribute-without-column")
    .map(diagnosticOf);
}

function readingsOf(blueprint: Blueprint, name: Name): Finding[] {
  const readings: Finding[] = [];
  for (const route of blueprint.routes) {
    for (const hop of route.hops) {
      const attribute = `${name}=${hop.attributes[name]}`;
      if (!needsColumn(attribute) || !isKeptInRow(blueprint, route, hop, attribute)) continue;
      const reading = readingAt(blueprint, route, hop, attribute);
      if (reading !== undefined) readings.push(gate(reading, hop));
    }
  }
  return since(4, distinct(readings)).filter((it) => countsIn(blueprint.edition, it));
}

/** Whether an attribute rests on a column, and not on the row's existence, on another write, or on the product. */
function isKeptInRow(
  blueprint: Blueprint,
  { hops }: Route,
  hop: Hop,
  attribute: ColumnAttribute,
): boolean {
  const { mode, ttl, guard } = hop.attributes;
  if (isLocal(hop) || hop.isDelete === true || hop.name === "outbox") return false;
  if (attribute === "state=pending")
    return (
      isDatabase(hop) &&
      !blueprint.hops.some((it) => it.isDelete === true && it.name === hop.name && it.to === hop.to)
    );
  if (hop.verb !== "write") return false;
  const writes = hops.filter(({ verb }) => verb === "write");
  const mayHoldKey = (it: Hop): boolean =>
    it !== hop && (commitTogether(it, hop, writes) || (isRecordOfKeys(it) && it.line < hop.line));
  if (attribute.startsWith("key") && hasFact(hop.from, "checkpoints")) return false;
  if (attribute === "key=row")
    return (
      mode === "add" &&
      guard !== "version" &&
      blueprint.data(hop.name).once !== undefined &&
      !writes.some(mayHoldKey)
    );
  if (attribute === "key=offset") return isDatabase(hop) && mode !== "overwrite";
  if (attribute === "guard=state" && (mode === "insert" || ttl !== undefined)) return false;
  return isDatabase(hop) || namedColumn(hop, attribute) !== undefined;
}

/** The value of `column`, if it is meant for this attribute. A client's key comes first, and then the guard. */
function namedColumn(
  { attributes: { key, guard, column } }: Hop,
  attribute: ColumnAttribute,
): string | undefined {
  if (key === "caller") return undefined;
  const meant = [`guard=${guard}`, `key=${key}`].find(needsColumn) ?? attribute;
  return meant === attribute ? column : undefined;
}

function readingAt(
  blueprint: Blueprint,
  route: Route,
  hop: Hop,
  attribute: ColumnAttribute,
): Diagnostic | undefined {
  const own = tableOf(blueprint, hop);
  const params = { attribute, data: hop.name };
  if (own === undefined) return { rule: "attribute-column-not-checked", params };
  const {
    fitting,
    possible,
    nameable = [],
    wanted,
  } = supportFor(blueprint, route, hop, attribute, own);
  const named = namedColumn(hop, attribute);
  const missing: Diagnostic = {
    rule: "attribute-without-column",
    params: { ...params, table: own.table.name, named, wanted },
  };
  if (named !== undefined) {
    const columns = [...fitting, ...possible, ...nameable];
    const column = columnNamed({ ...own.table, columns }, named);
    if (column === undefined) return missing;
    return fitting.includes(column) ? undefined : { rule: "attribute-column-not-checked", params };
  }
  const [column, ...others] = fitting;
  if (column !== undefined && others.length === 0)
    return { rule: "attribute-column-assumed", params: { ...params, column: column.name } };
  return fitting.length + possible.length === 0
    ? missing
    : { rule: "attribute-column-not-checked", params };
}

function supportFor(
  blueprint: Blueprint,
  route: Route,
  hop: Hop,
  attribute: ColumnAttribute,
  own: StepTable,
): Support {
  const { table, roles } = own;
  const values = table.columns.filter((it) => !it.isPrimary && !isDescriptive(it));
  const unknown = own.unknown.filter(({ isPrimary }) => !isPrimary);
  const statuses = values.filter(
    (it) => hasWord(it, STATUS) || it === (roles.get("status") ?? roles.get("state")),
  );
  const [wanted, ...substitutes] = route.task?.compares?.[hop.name] ?? [];
  // A table that only holds locks or claims has other columns than the task's.
  const isStandingRow = wanted !== undefined && table.columns.some(isDescriptive);
  const compared = values.filter((it) => it === roles.get(wanted ?? ""));
  switch (attribute) {
    case "state=pending":
      return { fitting: statuses, possible: own.unknown, nameable: values };
    case "guard=state": {
      if (wanted === undefined || roles.size === 0)
        return { fitting: statuses, possible: table.columns.filter((it) => !isDescriptive(it)) };
      const fitting = STATUS.test(wanted) ? statuses : compared;
      if (fitting.length > 0) return { fitting, possible: values };
      const nameable = substitutes.flatMap((role) => roles.get(role) ?? []);
      const isEnough = nameable.length === 1 || !isStandingRow;
      return { fitting: isEnough ? nameable : [], possible: unknown, nameable, wanted };
    }
    case "guard=version": {
      const fitting = table.columns.filter(
        (it) => hasWord(it, VERSION) || it === roles.get("version"),
      );
      // A number that only moves one way, such as the highest bid, serves as a version.
      const numbers = [...unknown, ...compared].filter(
        (it) => !isId(it) && !isTime(it) && !statuses.includes(it),
      );
      return { fitting, possible: roles.size === 0 ? values : numbers, nameable: values };
    }
    case "guard=unique": {
      const unique = table.columns.filter(({ isUnique }) => isUnique);
      // The keys that identify a row refuse no update of that row.
      const fitting = isStandingRow ? unique.filter((it) => values.includes(it)) : unique;
      return { fitting, possible: unique.length === 0 ? table.columns : [] };
    }
    case "key=row":
    case "key=offset":
      return keySupport(blueprint, route, attribute, own);
  }
}

/** The columns that can remember what has been counted, in the step's table or in a table beside it. */
function keySupport(
  blueprint: Blueprint,
  { hops }: Route,
  attribute: ColumnAttribute,
  { table, unknown }: StepTable,
): Support {
  const { tables, placements } = blueprint.design.keys.model;
  const bound = [...placements.values()].flat().map((it) => it.table);
  const ownTables = tables.filter((it) => !bound.includes(it));
  const possible = [...unknown, ...ownTables.flatMap(({ columns }) => columns)].filter(
    (it) => !isTime(it),
  );
  if (attribute === "key=row")
    return { fitting: table.columns.filter(({ name }) => purposeOf(name) === "key"), possible };
  const fitting = tables.flatMap(({ columns }) => columns).filter((it) => hasWord(it, OFFSET));
  const hasUnknownWrite = hops.some(
    (it) => it.verb === "write" && hasWord(it, OFFSET) && tableOf(blueprint, it) === undefined,
  );
  return { fitting, possible: hasUnknownWrite ? table.columns : possible };
}

function hasWord({ name }: { readonly name: string }, pattern: RegExp): boolean {
  return nameWords(name).some((word) => pattern.test(word));
}
