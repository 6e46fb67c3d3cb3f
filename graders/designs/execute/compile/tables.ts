import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Box } from "../../model/design.ts";
import type { Expr } from "../../model/statement.ts";
import type { WrittenEntity } from "../../model/written-entity.ts";
import { productsOf, technologyOf } from "../../problem/products.ts";
import { findName } from "../../text/names.ts";
import type { Product, Table } from "../tables/database.ts";
import { mapExpr } from "./map-expressions.ts";
import { nameKey } from "./program.ts";

const PRODUCTS: readonly (readonly [RegExp, Product])[] = [
  // These may be named with the protocol that they speak, as in `TiDB (MySQL)`.
  [/cockroach|yugabyte|spanner|dsql|tidb|mariadb/i, "other-sql"],
  [/postgres/i, "postgresql"],
  [/mysql/i, "mysql"],
  [/dynamo/i, "dynamodb"],
  [/cassandra|scylla|keyspaces/i, "cassandra"],
];

/** Whose behavior a box has. An SQL database without a product runs as PostgreSQL. */
export function productOf(box: Box): Product {
  const name = technologyOf(box);
  const named = PRODUCTS.find(([pattern]) => pattern.test(name))?.[1];
  if (box.kind !== "sql")
    return named === "dynamodb" || named === "cassandra" ? named : "single-row";
  return (
    named ?? (productsOf({ name }).some(({ kind }) => kind === "sql") ? "other-sql" : "postgresql")
  );
}

/** The user's table of this name, or else the one that holds the problem's data of this name. */
export function findTable({ design, task }: Blueprint, name: string): WrittenEntity | undefined {
  const { tables, placements } = design.keys.model;
  const found = findName(
    tables.map((it) => it.name),
    name,
  );
  const entity = Object.hasOwn(task.data, name) ? task.data[name]?.entity : undefined;
  const [placement] = placements.get(entity ?? "") ?? [];
  return (
    tables.find((it) => it.name === found) ?? (placement?.isEmbedded ? undefined : placement?.table)
  );
}

/** A column's name as its table spells it. */
export function findColumn(table: WrittenEntity | undefined, name: string): string | undefined {
  return table?.columns.find((it) => nameKey(it.name) === nameKey(name))?.name;
}

/** @param needed the columns that a run depends on. The others may stay NULL, since no statement has to state them. */
export function tableFor(table: WrittenEntity, needed: ReadonlySet<string>): Table {
  const spell = (name: string): string => findColumn(table, name) ?? name;
  const spelled = (expr: Expr): Expr =>
    mapExpr(expr, (it) =>
      it.kind === "column" ? { kind: "column", name: spell(it.name) } : undefined,
    );
  const hasPrimary = table.keys.some(({ kind }) => kind === "primary");
  return {
    name: table.name,
    columns: table.columns.map((it) => ({
      name: it.name,
      isNotNull: it.isNotNull === true && needed.has(it.name),
      ...(it.default &&
        (needed.has(it.name) || it.default.kind === "const") && { default: it.default }),
    })),
    keys: table.keys.map(({ kind, columns, condition }) => ({
      kind: kind === "partition" ? (hasPrimary ? "index" : "primary") : kind,
      columns: columns.map(spell),
      ...(condition && { condition: spelled(condition.expr) }),
    })),
    checks: (table.checks ?? []).map(({ expr }) => spelled(expr)),
  };
}

export function primaryKeyOf({ keys }: Table): readonly string[] {
  return keys.find(({ kind }) => kind === "primary")?.columns ?? [];
}
