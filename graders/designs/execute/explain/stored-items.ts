import type { Plan } from "../compile/program.ts";
import { primaryKeyOf } from "../compile/tables.ts";
import { keysOf } from "../redis/redis.ts";
import type { World } from "../scenarios/world.ts";
import { type Database, rowsOf, type Schema } from "../tables/database.ts";
import { printTime, printValue, type Value } from "../values/value.ts";

/** A row or a Redis key at one moment. */
export interface Item {
  readonly box: string;
  /** Empty for a Redis key. */
  readonly table: string;
  readonly label: string;
  readonly columns: readonly string[];
  readonly values: readonly string[];
}

/** The columns that identify a table's rows: those that its starting rows are made from, or else its primary key. */
export function keyColumns(
  { startRows, schemas }: Plan,
  box: string,
  table: string,
): readonly string[] {
  const keys = startRows.find((it) => it.box === box && it.table === table)?.keys ?? [];
  return keys.length > 0
    ? keys
    : (schemas[box]?.tables ?? []).filter(({ name }) => name === table).flatMap(primaryKeyOf);
}

/** All rows and keys as a session sees them, each under an ID that stays the same during a run. */
export function itemsIn(
  plan: Plan,
  { databases, caches, nowSeconds }: World,
  session: string,
): Map<string, Item> {
  const items = new Map<string, Item>();
  for (const { box, table, columns: shown } of plan.shown) {
    const keys = keyColumns(plan, box, table);
    const others = shown.filter((it) => !keys.includes(it));
    const columns = others.length > 0 ? others : keys;
    const rows = rowsOf(plan.schemas[box] as Schema, databases[box] as Database, table, {
      session,
      nowSeconds,
    });
    for (const [at, row] of rows.entries()) {
      const key = keys.length === 0 ? [at + 1] : keys.map((it) => row[it] ?? null);
      const values = columns.map((it) => printCell(row[it] ?? null));
      items.set(JSON.stringify([box, table, key]), {
        box,
        table,
        label: printCell(key.at(-1) ?? null),
        columns,
        values,
      });
    }
  }
  for (const [box, redis] of Object.entries(caches))
    for (const { key, value, expiresAtSeconds } of keysOf(redis, nowSeconds)) {
      const values = [
        value,
        expiresAtSeconds === undefined ? "never" : printTime(expiresAtSeconds),
      ];
      items.set(JSON.stringify([box, key]), {
        box,
        table: "",
        label: key,
        columns: ["value", "expires"],
        values,
      });
    }
  return items;
}

function printCell(value: Value): string {
  return typeof value === "string" ? value : printValue(value);
}
