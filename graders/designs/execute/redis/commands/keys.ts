import { check } from "../check.ts";
import type { Keyspace } from "../keyspace.ts";
import { oneOf, parseInteger, parseOptions } from "./arguments.ts";
import type { Command, Commands } from "./command.ts";

/** How `SET` names the ways to give a time: in seconds or milliseconds, from now or since 1970. */
export type TimeUnit = "EX" | "PX" | "EXAT" | "PXAT";

export function parseExpiryMs({ nowMs }: Keyspace, unit: TimeUnit, time?: string): number {
  const timeMs = parseInteger(time) * (unit.startsWith("P") ? 1 : 1000);
  const expiresAtMs = timeMs + (unit.endsWith("AT") ? 0 : nowMs);
  check(Number.isSafeInteger(expiresAtMs));
  return expiresAtMs;
}

export function persist(keyspace: Keyspace, key: string): number {
  if (keyspace.entry(key)?.expiresAtMs === undefined) return 0;
  keyspace.expire(key, undefined);
  return 1;
}

const expire = (unit: TimeUnit): Command => [
  -3,
  (keyspace, key, time, ...args) => {
    const options = parseOptions(args, { NX: 0, XX: 0, GT: 0, LT: 0 });
    const comparison = oneOf(options, "NX", "GT", "LT");
    const existence = oneOf(options, "NX", "XX");
    const nextMs = parseExpiryMs(keyspace, unit, time);
    const entry = keyspace.entry(key);
    const currentMs = entry?.expiresAtMs ?? Infinity;
    if (
      entry === undefined ||
      existence === (currentMs === Infinity ? "XX" : "NX") ||
      (comparison === "GT" && nextMs <= currentMs) ||
      (comparison === "LT" && nextMs >= currentMs)
    )
      return 0;
    keyspace.expire(key, nextMs);
    return 1;
  },
];

const timeToLive = (unitMs: number): Command => [
  2,
  (keyspace, key) => {
    const entry = keyspace.entry(key);
    if (entry === undefined) return -2;
    const { expiresAtMs } = entry;
    return expiresAtMs === undefined ? -1 : Math.round((expiresAtMs - keyspace.nowMs) / unitMs);
  },
];

const DEL: Command = [-2, (keyspace, ...keys) => keys.filter((key) => keyspace.delete(key)).length];

/** The commands for keys of any type, and the clock. */
export const KEY_COMMANDS: Commands = {
  DEL,
  UNLINK: DEL,
  EXISTS: [-2, (keyspace, ...keys) => keys.filter((key) => keyspace.entry(key)).length],
  EXPIRE: expire("EX"),
  PEXPIRE: expire("PX"),
  EXPIREAT: expire("EXAT"),
  PEXPIREAT: expire("PXAT"),
  TTL: timeToLive(1000),
  PTTL: timeToLive(1),
  PERSIST: [2, persist],
  TIME: [1, ({ nowMs }) => [Math.floor(nowMs / 1000), (nowMs % 1000) * 1000].map(String)],
};
