import type { Access, Expr } from "../../model/statement.ts";
import { evaluate, type Scope } from "../values/evaluate.ts";
import { numberOf } from "../values/functions.ts";
import type { Value } from "../values/value.ts";
import { isTrue, scopeWith, type Context, type Examined, type Relation } from "./context.ts";
import { findRows, type Match } from "./find-rows.ts";
import { compareValues } from "./order.ts";
import type { Lock } from "./row-locks.ts";
import { AGGREGATES, isAggregate, limited, selected, sortBy } from "./sort-rows.ts";

const STAR: Expr = { kind: "column", name: "*" };

/** Runs a query. `impliedLock` is the lock that MySQL takes although the query names none. */
export function select(
  context: Context,
  access: Access,
  scope: Scope,
  impliedLock: Lock | undefined,
  examined?: Examined,
): Relation {
  const matches = findRows(context, {
    access,
    scope,
    examined,
    lock: access.lock ?? impliedLock,
    select: (query) => select(context, query, scope, impliedLock),
  });
  const outputs = outputsOf(context, access);
  const scopes = isAggregate(access)
    ? groupsOf(context, access, [...matches], scope)
    : matches.map((it) => scopeWith(scope, it));
  const rows = Iterator.from(scopes).map((it) => outputs.map(({ value }) => evaluate(value, it)));
  const kept = access.isDistinct
    ? new Map(rows.map((it) => [JSON.stringify(it), it])).values()
    : rows;
  return { columns: outputs.map((it) => it.name), rows: [...limited(access, kept, scope)] };
}

/** The values of `SELECT` or `RETURNING` with their names, and with `*` spelled out. */
export function outputsOf(context: Context, access: Access): { name: string; value: Expr }[] {
  const { effect, joins = [], returns = effect === "read" ? [{ value: STAR }] : [] } = access;
  return returns.flatMap(({ value, as }) => {
    if (value.kind !== "column" || value.name !== "*") return { name: as ?? nameOf(value), value };
    return [access, ...joins].flatMap(({ table, alias = table, source }) => {
      if ((value.table ?? alias) !== alias) return [];
      const columns =
        source && effect !== "insert"
          ? outputsOf(context, source).map((it) => it.name)
          : (context.named.get(table)?.columns ??
            context.schema.tables.find((it) => it.name === table)?.columns.map((it) => it.name));
      return (columns ?? []).map((name) => ({
        name,
        value: { kind: "column", name, table: alias } as const,
      }));
    });
  });
}

function nameOf(value: Expr): string {
  if (value.kind === "cast") return nameOf(value.value);
  if (value.kind === "op" && value.op === "exists") return value.op;
  return "name" in value ? value.name : value.kind === "now" ? "now" : "?column?";
}

/** A scope for each group, in which aggregates have values. Without `GROUP BY`, all rows are one group. */
function groupsOf(context: Context, access: Access, matches: Match[], scope: Scope): Scope[] {
  const { groupBy, having } = access;
  const keyOf = (match: Match): string =>
    JSON.stringify(groupBy?.map((it) => evaluate(selected(access, it), scopeWith(scope, match))));
  const groups = groupBy ? [...Map.groupBy(matches, keyOf).values()] : [matches];
  const scopes = groups.map((group): Scope => ({
    ...scopeWith(scope, (groupBy && group[0]) ?? []),
    call: (name, args) => {
      if (!AGGREGATES.includes(name)) return scope.call?.(name, args);
      const values = group.map((it) => (args[0] ? evaluate(args[0], scopeWith(scope, it)) : true));
      return aggregate(
        name,
        values.filter((it) => it !== null),
      );
    },
  }));
  const kept = scopes.filter((it) => isTrue(having, it));
  return sortBy(context, access, kept, (it) => it);
}

function aggregate(name: string, values: readonly Value[]): Value {
  if (name === "count") return values.length;
  if (name === "min" || name === "max")
    return values.toSorted(compareValues).at(name === "min" ? 0 : -1) ?? null;
  if (values.length === 0) return null;
  const sum = values.reduce<number>((total, it) => total + numberOf(it), 0);
  return name === "sum" ? sum : sum / values.length;
}
