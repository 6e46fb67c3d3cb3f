import type { Column, Entity } from "../definition/system.ts";
import type { Diagnostic } from "../messages/diagnostic.ts";
import type { NumberedLine } from "../text/numbered-line.ts";
import type { Remark } from "../scoring/remark.ts";
import { sum } from "../scoring/score.ts";
import { findHost } from "./find-host.ts";
import { type ModelContext, lintEntities } from "./lint-entities.ts";
import { findColumn, matchEntities, normalizeName } from "./match-entities.ts";
import { readEntities } from "./parse-entities.ts";
import type { WrittenEntity } from "./written-entity.ts";

export interface EntityVerdict {
  readonly id: string;
  readonly required: boolean;
  /** Its share of the 15 points. */
  readonly worth: number;
  /** In [0, 1]. */
  readonly credit: number;
  /** The name of the table that holds it, as written. Absent if no table matched. */
  readonly evidence?: string;
  readonly line?: number;
  /** Whether its columns are in another table that does not say that it holds it. */
  readonly merged: boolean;
  readonly missingColumns: readonly string[];
  /** For example "a primary key" or "chatID". */
  readonly missingKeys: readonly string[];
  /** Names that would have matched. */
  readonly lookedFor: readonly string[];
  /** Why it does not earn all of its points. They name no column, which would give the answer away. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface DataModelVerdict {
  /** Out of 15. */
  readonly points: number;
  readonly entities: readonly EntityVerdict[];
  /** Tables that match no entity. They cost nothing. */
  readonly unused: readonly NumberedLine[];
  readonly remarks: readonly Remark[];
}

export const DATA_MODEL_POINTS = 15;
const SHARE = { entities: 0.6, columns: 0.25, keys: 0.15 } as const;
/** Stands for the primary key in `missingKeys`. Scripts see it in `--json`, so it never changes. */
export const PRIMARY = "a primary key";

/** Matches entities, their columns and keys by name and synonym. Each needs its own table, unless another says that it holds it. */
export function judgeDataModel(
  text: string,
  firstLine: number,
  entities: readonly Entity[],
  context: ModelContext,
): DataModelVerdict {
  const { entities: written, remarks } = readEntities(text, firstLine);
  const tables = matchEntities(entities, written);
  const hosts = entities.map((entity, at) =>
    tables[at] === undefined ? findHost(entity, written, tables) : undefined,
  );
  const used = new Set([...tables, ...hosts.map((host) => host?.table)]);
  const unused = written.filter((table) => !used.has(table));
  const unitPoints = unitPointsOf(entities.filter(({ required }) => required));
  const verdicts = entities.map((entity, at) =>
    judgeEntity(entity, tables[at] ?? hosts[at]?.view, written, unitPoints),
  );
  const matched = entities.flatMap((entity, at) => {
    const table = tables[at];
    return table === undefined ? [] : [{ entity, written: table }];
  });
  return {
    points: sum(verdicts.map(({ worth, credit }) => worth * credit)),
    entities: verdicts,
    unused: unused.map(({ name, line }) => ({ text: name, line })),
    remarks: [...remarks, ...lintEntities(matched, written, context)],
  };
}

/** Points for one entity, one column and one key. */
type UnitPoints = Readonly<Record<keyof typeof SHARE, number>>;

function unitPointsOf(required: readonly Entity[]): UnitPoints {
  const each = (share: number, count: number): number =>
    (DATA_MODEL_POINTS * share) / Math.max(1, count);
  return {
    entities: each(SHARE.entities, required.length),
    columns: each(SHARE.columns, required.flatMap(requiredColumns).length),
    keys: each(SHARE.keys, required.length + required.flatMap(partitionColumns).length),
  };
}

function judgeEntity(
  entity: Entity,
  table: WrittenEntity | undefined,
  written: readonly WrittenEntity[],
  unitPoints: UnitPoints,
): EntityVerdict {
  const { id, required, synonyms } = entity;
  const columns = requiredColumns(entity);
  const partitionKeys = partitionColumns(entity);
  const lacking = (it: WrittenEntity | undefined): Column[] =>
    columns.filter((column) => it === undefined || findColumn(entity, it, column) === undefined);
  const missingColumns = lacking(table).map(({ name }) => name);
  const missingKeys = [
    ...(table?.columns.some(({ isPrimary }) => isPrimary) === true ? [] : [PRIMARY]),
    ...partitionKeys
      .filter((column) => table === undefined || findColumn(entity, table, column)?.isKey !== true)
      .map(({ name }) => name),
  ];
  // A name without a single column is half an entity.
  const missingEntity = table === undefined ? 1 : table.columns.length === 0 ? 0.5 : 0;
  const worth =
    unitPoints.entities +
    unitPoints.columns * columns.length +
    unitPoints.keys * (1 + partitionKeys.length);
  const lost =
    unitPoints.entities * missingEntity +
    unitPoints.columns * missingColumns.length +
    unitPoints.keys * missingKeys.length;
  const merged =
    table === undefined && columns.length > 1 && written.some((it) => lacking(it).length === 0);
  return {
    id,
    required,
    worth: required ? worth : 0,
    credit: 1 - lost / worth,
    ...(table === undefined ? {} : { evidence: table.name, line: table.line }),
    merged,
    missingColumns,
    missingKeys,
    lookedFor: [id, ...synonyms].filter(
      (name, at, all) => all.findIndex((it) => normalizeName(it) === normalizeName(name)) === at,
    ),
    diagnostics:
      table === undefined
        ? [{ rule: merged ? "table-merged" : "table-missing" }]
        : gapsOf(missingColumns, missingKeys),
  };
}

function gapsOf(columns: readonly string[], keys: readonly string[]): Diagnostic[] {
  const gaps: Diagnostic[] = [];
  if (columns.length > 0)
    gaps.push({ rule: "table-lacks-columns", params: { count: columns.length } });
  if (keys.includes(PRIMARY)) gaps.push({ rule: "table-lacks-primary-key" });
  if (keys.some((key) => key !== PRIMARY)) gaps.push({ rule: "table-lacks-index" });
  return gaps;
}

function requiredColumns({ columns }: Entity): Column[] {
  return columns.filter(({ required }) => required);
}

/** The partition key columns that are not part of the primary key. */
function partitionColumns({ columns, partitionBy = "" }: Entity): Column[] {
  const names = partitionBy.split(/[\s,+]+/).map(normalizeName);
  return columns.filter(({ name, key }) => names.includes(normalizeName(name)) && key !== "pk");
}
