import { check } from "../check.ts";
import { DECIMAL } from "../commands/arguments.ts";
import type { Result } from "../commands/command.ts";

/** A value of Lua 5.1, which Redis embeds. `nil` is undefined. */
export type LuaValue = undefined | boolean | number | string | LuaTable;

export type LuaTable = Map<LuaValue, LuaValue>;

/** The most tables in a script's reply. It also ends a table that contains itself. */
const MAX_TABLES = 1_000;

export function isTrue(value: LuaValue): boolean {
  return value !== undefined && value !== false;
}

export function tableOf(items: readonly LuaValue[]): LuaTable {
  const table: LuaTable = new Map();
  for (const [at, item] of items.entries()) setField(table, at + 1, item);
  return table;
}

export function asTable(value: LuaValue): LuaTable {
  check(value instanceof Map);
  return value;
}

export function setField(table: LuaTable, key: LuaValue, value: LuaValue): void {
  check(key !== undefined && !Number.isNaN(key));
  if (value === undefined) table.delete(key);
  else table.set(key, value);
}

/** The items of a table that has the keys 1 to n and no others. Lua leaves open the length of one with gaps. */
export function sequenceOf(value: LuaValue): LuaValue[] {
  const items = itemsUntilNil(asTable(value));
  check(items.length === asTable(value).size);
  return items;
}

function itemsUntilNil(table: LuaTable): LuaValue[] {
  const items: LuaValue[] = [];
  while (table.has(items.length + 1)) items.push(table.get(items.length + 1));
  return items;
}

/** Lua's `tonumber`. kata stops at the rarer forms that C reads, such as `0x1F` and `inf`. */
export function toNumber(value: LuaValue): number | undefined {
  if (typeof value !== "string") return typeof value === "number" ? value : undefined;
  check(!/^\s*[+-]?(0x[\da-f.p]+|inf(inity)?|nan)\s*$/i.test(value));
  return DECIMAL.test(value.trim()) ? Number(value) : undefined;
}

export function asNumber(value: LuaValue): number {
  const number = toNumber(value);
  check(number !== undefined);
  return number;
}

/** Lua prints a number as `%.14g`, so a time in microseconds loses digits: `1.8934992000001e+15`. */
export function asText(value: LuaValue): string {
  if (typeof value === "string") return value;
  check(typeof value === "number" && Number.isFinite(value));
  if (Object.is(value, -0)) return "-0";
  const rounded = Number(value.toPrecision(14));
  const size = Math.abs(rounded);
  if (size === 0 || (size >= 1e-4 && size < 1e14)) return String(rounded);
  return rounded.toExponential().replace(/(?<=e[+-])\d$/, "0$&");
}

/** A reply as `redis.call` returns it. A missing value is `false`, not `nil`. */
export function fromResult(result: Result): LuaValue {
  if (result === null) return false;
  if (typeof result !== "object") return result;
  return "ok" in result ? new Map([["ok", result.ok]]) : tableOf(result.map(fromResult));
}

/** The reply for what a script returns. A number loses its fraction, and a list ends at its first `nil`. */
export function toResult(returned: LuaValue): Result {
  let tables = 0;
  const convert = (value: LuaValue): Result => {
    if (typeof value === "string") return value;
    if (typeof value === "number") {
      check(Number.isSafeInteger(Math.trunc(value)));
      return Math.trunc(value) || 0;
    }
    if (!(value instanceof Map)) return value === true ? 1 : null;
    check(++tables <= MAX_TABLES && !["err", "map", "set", "double"].some((key) => value.has(key)));
    const ok = value.get("ok");
    return typeof ok === "string" ? { ok } : itemsUntilNil(value).map(convert);
  };
  return convert(returned);
}
