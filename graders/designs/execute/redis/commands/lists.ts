import { check } from "../check.ts";
import type { Keyspace } from "../keyspace.ts";
import { parseInteger, range } from "./arguments.ts";
import { OK, type Command, type Commands, type Result } from "./command.ts";

const pop = (side: string): Command => [
  -2,
  (keyspace, key, ...args) => {
    if (args.length === 0) return take(keyspace, key, side, 1)[0] ?? null;
    const count = parseInteger(args[0]);
    check(args.length === 1 && count >= 0);
    return keyspace.entry(key) ? take(keyspace, key, side, count) : null;
  },
];

export const LIST_COMMANDS: Commands = {
  LPUSH: [-3, (keyspace, key, ...items) => push(keyspace, key, "LEFT", items)],
  RPUSH: [-3, (keyspace, key, ...items) => push(keyspace, key, "RIGHT", items)],
  LPOP: pop("LEFT"),
  RPOP: pop("RIGHT"),
  LMOVE: [5, move],
  RPOPLPUSH: [3, (keyspace, from, to) => move(keyspace, from, to, "RIGHT", "LEFT")],
  LLEN: [2, (keyspace, key) => listAt(keyspace, key).length],
  LINDEX: [3, (keyspace, key, at) => keyspace.read(key, "list")?.at(parseInteger(at)) ?? null],
  LRANGE: [4, (keyspace, key, start, stop) => range(listAt(keyspace, key), start, stop)],
  LTRIM: [4, trim],
  LREM: [4, remove],
};

function listAt(keyspace: Keyspace, key: string): readonly string[] {
  return keyspace.read(key, "list") ?? [];
}

/** The items as seen from one side. Applied twice, it restores their order. */
function from(side: string, items: readonly string[]): string[] {
  return side === "LEFT" ? [...items] : items.toReversed();
}

function push(keyspace: Keyspace, key: string, side: string, items: readonly string[]): number {
  const list = [...items.toReversed(), ...from(side, listAt(keyspace, key))];
  keyspace.write(key, "list", from(side, list));
  return list.length;
}

function take(keyspace: Keyspace, key: string, side: string, count: number): string[] {
  const list = from(side, listAt(keyspace, key));
  const taken = list.splice(0, count);
  if (taken.length > 0) keyspace.write(key, "list", from(side, list));
  return taken;
}

function move(keyspace: Keyspace, source: string, target: string, ...sides: string[]): Result {
  const [out = "", into = ""] = sides.map((side) => side.toUpperCase());
  check([out, into].every((side) => side === "LEFT" || side === "RIGHT"));
  const [item] = from(out, listAt(keyspace, source));
  if (item === undefined) return null;
  // A list that is moved onto itself must never be empty, or it would lose its TTL.
  if (source === target && listAt(keyspace, source).length === 1) {
    keyspace.write(source, "list", [item]);
    return item;
  }
  push(keyspace, target, into, take(keyspace, source, out, 1));
  return item;
}

function trim(keyspace: Keyspace, key: string, start: string, stop: string): Result {
  keyspace.write(key, "list", range(listAt(keyspace, key), start, stop));
  return OK;
}

function remove(keyspace: Keyspace, key: string, count: string, item: string): number {
  const limit = Math.abs(parseInteger(count)) || Infinity;
  const side = Number(count) < 0 ? "RIGHT" : "LEFT";
  const list = from(side, listAt(keyspace, key));
  let matches = 0;
  const kept = list.filter((other) => other !== item || ++matches > limit);
  if (matches > 0) keyspace.write(key, "list", from(side, kept));
  return list.length - kept.length;
}
