import type { Keyspace } from "../keyspace.ts";
import type { Commands } from "./command.ts";

export const SET_COMMANDS: Commands = {
  SADD: [-3, add],
  SREM: [-3, remove],
  SMOVE: [4, move],
  SCARD: [2, (keyspace, key) => setAt(keyspace, key).size],
  SMEMBERS: [2, (keyspace, key) => [...setAt(keyspace, key)]],
  SISMEMBER: [3, (keyspace, key, member) => Number(setAt(keyspace, key).has(member))],
};

function setAt(keyspace: Keyspace, key: string): Set<string> {
  return new Set(keyspace.read(key, "set"));
}

/** Returns how many members were added or removed. */
function replace(keyspace: Keyspace, key: string, members: ReadonlySet<string>): number {
  const changes = members.symmetricDifference(setAt(keyspace, key)).size;
  if (changes > 0) keyspace.write(key, "set", [...members].sort());
  return changes;
}

function add(keyspace: Keyspace, key: string, ...members: string[]): number {
  return replace(keyspace, key, setAt(keyspace, key).union(new Set(members)));
}

function remove(keyspace: Keyspace, key: string, ...members: string[]): number {
  return replace(keyspace, key, setAt(keyspace, key).difference(new Set(members)));
}

function move(keyspace: Keyspace, from: string, to: string, member: string): number {
  if (keyspace.entry(from) === undefined) return 0;
  keyspace.read(to, "set");
  if (!setAt(keyspace, from).has(member)) return 0;
  if (from === to) return 1;
  add(keyspace, to, member);
  return remove(keyspace, from, member);
}
