import type { Keyspace } from "../keyspace.ts";
import { addIntegers, parsePairs } from "./arguments.ts";
import { OK, type Commands, type Result } from "./command.ts";

export const HASH_COMMANDS: Commands = {
  HGET: [3, get],
  HMGET: [-3, (keyspace, key, ...fields) => fields.map((field) => get(keyspace, key, field))],
  HGETALL: [2, (keyspace, key) => [...hashAt(keyspace, key)].flat()],
  HKEYS: [2, (keyspace, key) => [...hashAt(keyspace, key).keys()]],
  HVALS: [2, (keyspace, key) => [...hashAt(keyspace, key).values()]],
  HLEN: [2, (keyspace, key) => hashAt(keyspace, key).size],
  HEXISTS: [3, (keyspace, key, field) => Number(hashAt(keyspace, key).has(field))],
  HSET: [-4, set],
  HMSET: [-4, setAndConfirm],
  HSETNX: [4, setIfAbsent],
  HINCRBY: [4, increment],
  HDEL: [-3, remove],
};

function hashAt(keyspace: Keyspace, key: string): Map<string, string> {
  return new Map(keyspace.read(key, "hash"));
}

function get(keyspace: Keyspace, key: string, field: string): string | null {
  return hashAt(keyspace, key).get(field) ?? null;
}

function set(keyspace: Keyspace, key: string, ...args: string[]): number {
  const before = hashAt(keyspace, key);
  const after = new Map([...before, ...parsePairs(args)]);
  keyspace.write(key, "hash", [...after]);
  return after.size - before.size;
}

function setAndConfirm(keyspace: Keyspace, key: string, ...args: string[]): Result {
  set(keyspace, key, ...args);
  return OK;
}

function setIfAbsent(keyspace: Keyspace, key: string, field: string, value: string): number {
  return hashAt(keyspace, key).has(field) ? 0 : set(keyspace, key, field, value);
}

function increment(keyspace: Keyspace, key: string, field: string, by: string): number {
  const sum = addIntegers(hashAt(keyspace, key).get(field), by);
  set(keyspace, key, field, String(sum));
  return sum;
}

function remove(keyspace: Keyspace, key: string, ...fields: string[]): number {
  const hash = hashAt(keyspace, key);
  const removed = fields.filter((field) => hash.delete(field)).length;
  if (removed > 0) keyspace.write(key, "hash", [...hash]);
  return removed;
}
