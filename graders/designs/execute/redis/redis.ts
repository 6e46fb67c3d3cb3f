import { CannotRun } from "../values/value.ts";
import { DATA_COMMANDS, prepare } from "./commands/call.ts";
import { OK, type Commands, type Result } from "./commands/command.ts";
import { compareText, Keyspace, type Entry, type Keys } from "./keyspace.ts";
import { runScript } from "./lua/script.ts";

export { unsupportedInScript } from "./lua/script.ts";

/** A command's reply. An error is thrown as `CannotRun`, since no design intends one. */
export type Reply = string | number | null | readonly Reply[];

/** The keys, and each connection's `WATCH` and `MULTI`. It is immutable, plain JSON, and equal states have equal JSON. */
export interface Redis {
  readonly keys: Keys;
  /** Sorted by session. */
  readonly transactions: readonly (readonly [session: string, transaction: Transaction])[];
}

interface Transaction {
  /** The watched keys, sorted, or `changed` once one of them has. */
  readonly watched: readonly string[] | "changed";
  /** The commands since `MULTI`, or null before it. */
  readonly queued: readonly (readonly string[])[] | null;
}

const NO_TRANSACTION: Transaction = { watched: [], queued: null };

export const EMPTY_REDIS: Redis = { keys: [], transactions: [] };

export interface Connection {
  readonly session: string;
  readonly nowSeconds: number;
}

/** What a transaction can queue. There `UNWATCH` does nothing, since `EXEC` has checked the keys by then. */
const COMMANDS: Commands = { ...DATA_COMMANDS, EVAL: [-3, runScript], UNWATCH: [1, () => OK] };

/** Runs one command, such as `["SET", "hold:14C", "ana", "NX", "EX", "600"]`, `["MULTI"]` or `["EVAL", source, "1", key]`. */
export function runCommand(
  redis: Redis,
  words: readonly string[],
  { session, nowSeconds }: Connection,
): { readonly redis: Redis; readonly reply: Reply } {
  const keyspace = new Keyspace(redis.keys, nowSeconds);
  const transactions = new Map(redis.transactions);
  noteChanges(transactions, keyspace);
  const [result, next] = respond(keyspace, transactions.get(session) ?? NO_TRANSACTION, words);
  if (next === NO_TRANSACTION) transactions.delete(session);
  else transactions.set(session, next);
  noteChanges(transactions, keyspace);
  return {
    redis: {
      keys: keyspace.keys(),
      transactions: [...transactions].sort(([a], [b]) => compareText(a, b)),
    },
    reply: toReply(result),
  };
}

/** Ends a connection, and so forgets its `WATCH` and its queued commands. */
export function closeConnection(redis: Redis, session: string): Redis {
  return { ...redis, transactions: redis.transactions.filter(([other]) => other !== session) };
}

/** Each live key with its value as text, and when it expires, for showing a run. */
export function keysOf(
  redis: Redis,
  nowSeconds: number,
): { readonly key: string; readonly value: string; readonly expiresAtSeconds?: number }[] {
  return new Keyspace(redis.keys, nowSeconds).keys().map(([key, entry]) => ({
    key,
    value: printEntry(entry),
    ...(entry.expiresAtMs !== undefined && { expiresAtSeconds: entry.expiresAtMs / 1000 }),
  }));
}

export function canRunCommand(name: string): boolean {
  return name.toUpperCase() in COMMANDS || /^(WATCH|MULTI|EXEC|DISCARD)$/i.test(name);
}

function respond(
  keyspace: Keyspace,
  transaction: Transaction,
  words: readonly string[],
): [Result, Transaction] {
  const { watched, queued } = transaction;
  const [name = "", ...args] = words;
  const is = (command: string) => name.toUpperCase() === command && args.length === 0;
  if (queued !== null) {
    if (is("DISCARD")) return [OK, NO_TRANSACTION];
    if (is("EXEC") && watched === "changed") return [null, NO_TRANSACTION];
    if (is("EXEC"))
      return [queued.map((command) => prepare(COMMANDS, command)(keyspace)), NO_TRANSACTION];
    prepare(COMMANDS, words);
    return ["QUEUED", { watched, queued: [...queued, words] }];
  }
  if (is("MULTI")) return [OK, { watched, queued: [] }];
  if (is("UNWATCH")) return [OK, NO_TRANSACTION];
  if (name.toUpperCase() !== "WATCH") return [prepare(COMMANDS, words)(keyspace), transaction];
  if (args.length === 0) throw new CannotRun(name);
  if (watched === "changed") return [OK, transaction];
  return [OK, { watched: [...new Set([...watched, ...args])].sort(), queued }];
}

/** Marks the transactions that watch a key that has changed since the last call. */
function noteChanges(transactions: Map<string, Transaction>, { changed }: Keyspace): void {
  for (const [session, { watched, queued }] of transactions)
    if (watched !== "changed" && watched.some((key) => changed.has(key)))
      transactions.set(session, { watched: "changed", queued });
  changed.clear();
}

function toReply(result: Result): Reply {
  if (result === null || typeof result !== "object") return result;
  return "ok" in result ? result.ok : result.map(toReply);
}

/** A list is `[a, b]`, a set or a bitmap's offsets `{a, b}`, and a hash or a sorted set `{a: 1, b: 2}`. */
function printEntry({ type, value }: Entry): string {
  if (typeof value === "string") return value;
  const items = value.map((item) => (typeof item === "object" ? item.join(": ") : item)).join(", ");
  return type === "list" ? `[${items}]` : `{${items}}`;
}
