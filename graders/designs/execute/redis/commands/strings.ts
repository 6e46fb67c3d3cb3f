import { check } from "../check.ts";
import type { Keyspace } from "../keyspace.ts";
import { addIntegers, oneOf, parseInteger, parseOptions, parsePairs } from "./arguments.ts";
import { OK, type Commands, type Result } from "./command.ts";
import { parseExpiryMs, persist, type TimeUnit } from "./keys.ts";

const TIMES = { EX: 1, PX: 1, EXAT: 1, PXAT: 1 };

export const STRING_COMMANDS: Commands = {
  GET: [2, get],
  SET: [-3, set],
  SETNX: [3, (keyspace, key, value) => Number(set(keyspace, key, value, "NX") === OK)],
  SETEX: [4, (keyspace, key, time, value) => set(keyspace, key, value, "EX", time)],
  PSETEX: [4, (keyspace, key, time, value) => set(keyspace, key, value, "PX", time)],
  GETSET: [3, (keyspace, key, value) => set(keyspace, key, value, "GET")],
  GETDEL: [2, getAndDelete],
  GETEX: [-2, getAndExpire],
  MGET: [-2, (keyspace, ...keys) => keys.map((key) => getIfString(keyspace, key))],
  MSET: [-3, setAll],
  MSETNX: [-3, setAllIfAbsent],
  INCR: [2, (keyspace, key) => increment(keyspace, key, "1")],
  DECR: [2, (keyspace, key) => increment(keyspace, key, "-1")],
  INCRBY: [3, increment],
  DECRBY: [3, (keyspace, key, by) => increment(keyspace, key, String(-parseInteger(by)))],
  GETBIT: [3, getBit],
  SETBIT: [4, setBit],
};

function get(keyspace: Keyspace, key: string): string | null {
  return keyspace.read(key, "string") ?? null;
}

function getIfString(keyspace: Keyspace, key: string): string | null {
  const type = keyspace.entry(key)?.type;
  return type === "string" || type === "bitmap" ? get(keyspace, key) : null;
}

function set(keyspace: Keyspace, key: string, value: string, ...args: string[]): Result {
  const options = parseOptions(args, { ...TIMES, NX: 0, XX: 0, GET: 0, KEEPTTL: 0 });
  const unit = oneOf(options, "EX", "PX", "EXAT", "PXAT", "KEEPTTL");
  const expiresAtMs =
    unit === undefined || unit === "KEEPTTL"
      ? undefined
      : parsePositiveExpiryMs(keyspace, unit, options.get(unit)?.[0]);
  const old = options.has("GET") ? get(keyspace, key) : null;
  if (oneOf(options, "NX", "XX") === (keyspace.entry(key) ? "NX" : "XX")) return old;
  keyspace.write(key, "string", value);
  if (unit !== "KEEPTTL") keyspace.expire(key, expiresAtMs);
  return options.has("GET") ? old : OK;
}

function parsePositiveExpiryMs(keyspace: Keyspace, unit: TimeUnit, time?: string): number {
  check(parseInteger(time) > 0);
  return parseExpiryMs(keyspace, unit, time);
}

function getAndDelete(keyspace: Keyspace, key: string): Result {
  const value = get(keyspace, key);
  keyspace.delete(key);
  return value;
}

function getAndExpire(keyspace: Keyspace, key: string, ...args: string[]): Result {
  const options = parseOptions(args, { ...TIMES, PERSIST: 0 });
  const unit = oneOf(options, "EX", "PX", "EXAT", "PXAT", "PERSIST");
  const value = get(keyspace, key);
  if (value === null || unit === undefined) return value;
  if (unit === "PERSIST") persist(keyspace, key);
  else keyspace.expire(key, parsePositiveExpiryMs(keyspace, unit, options.get(unit)?.[0]));
  return value;
}

function setAll(keyspace: Keyspace, ...args: string[]): Result {
  for (const [key, value] of parsePairs(args)) set(keyspace, key, value);
  return OK;
}

function setAllIfAbsent(keyspace: Keyspace, ...args: string[]): number {
  if (parsePairs(args).some(([key]) => keyspace.entry(key))) return 0;
  setAll(keyspace, ...args);
  return 1;
}

function increment(keyspace: Keyspace, key: string, by: string): number {
  const sum = addIntegers(keyspace.read(key, "string"), by);
  keyspace.write(key, "string", String(sum));
  return sum;
}

function getBit(keyspace: Keyspace, key: string, offset: string): number {
  const at = parseInteger(offset);
  check(at >= 0 && at < 2 ** 32);
  return Number(keyspace.read(key, "bitmap")?.includes(at) ?? false);
}

function setBit(keyspace: Keyspace, key: string, offset: string, bit: string): number {
  check(bit === "0" || bit === "1");
  const old = getBit(keyspace, key, offset);
  const offsets = keyspace.read(key, "bitmap");
  if (offsets !== undefined && old === Number(bit)) return old;
  const others = (offsets ?? []).filter((at) => at !== Number(offset));
  const next = bit === "1" ? [...others, Number(offset)].sort((a, b) => a - b) : others;
  keyspace.write(key, "bitmap", next);
  return old;
}
