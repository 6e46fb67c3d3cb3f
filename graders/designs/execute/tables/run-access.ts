import type { Access } from "../../model/statement.ts";
import { evaluate, type Scope } from "../values/evaluate.ts";
import { isRepeatable, nextNumber, noColumn, scopeWith } from "./context.ts";
import type { Context, Examined, Relation } from "./context.ts";
import type { Lock } from "./row-locks.ts";
import { isSql, tableOf } from "./schema.ts";
import { outputsOf, select } from "./select.ts";
import { writeItems } from "./single-row.ts";
import { changeRows, insertRows } from "./write.ts";

export const UUID_FUNCTIONS = /^(?:gen_random_uuid|uuid_generate_v[147]|uuid(?:v[47])?|newid)$/;

/** Runs a statement with its `WITH`. A write returns one row for each that it wrote, even without `RETURNING`. */
export function runAccess(context: Context, access: Access, examined?: Examined): Relation {
  for (const { name, statement } of access.with ?? [])
    context.named.set(name, runAccess(context, statement));
  const lock = impliedLockOf(context, access);
  const scope = rootScopeOf(context, lock);
  if (access.effect === "read") return select(context, access, scope, lock, examined);
  const table = tableOf(context.schema, access.table);
  const isInsert = access.effect === "insert" || access.effect === "replace";
  const run = isSql(context.schema) ? (isInsert ? insertRows : changeRows) : writeItems;
  const written = run({
    context,
    table,
    scope,
    access,
    examined,
    select: (query) => select(context, query, scope, lock),
  });
  const outputs = outputsOf(context, access);
  return {
    columns: outputs.map((it) => it.name),
    rows: written.map((it) => outputs.map(({ value }) => evaluate(value, scopeWith(scope, it)))),
  };
}

export function rootScopeOf(context: Context, lock?: Lock): Scope {
  const { schema, transaction, progress } = context;
  return {
    nowSeconds: transaction.startSeconds ?? progress.nowSeconds,
    column: noColumn,
    query: (query, outer) => select(context, query, outer, lock).rows,
    call: (name) => (UUID_FUNCTIONS.test(name) ? `uuid-${nextNumber(context, "")}` : undefined),
    isApplicationCode: !isSql(schema),
    dividesIntegers: schema.product === "postgresql",
  };
}

/** The shared lock that MySQL puts on what a serializable transaction reads, and on what a write's subqueries read. */
function impliedLockOf({ isMysql, transaction }: Context, { effect }: Access): Lock | undefined {
  const locks =
    effect === "read"
      ? transaction.isolation === "serializable" && transaction.status === "open"
      : effect === "delete" || isRepeatable(transaction);
  return isMysql && locks ? { mode: "share", ifLocked: "wait" } : undefined;
}
