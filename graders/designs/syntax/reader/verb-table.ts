import { stemFor, type Token } from "./tokenize.ts";

export type Operation =
  | "read"
  | "write"
  | "delete"
  | "send"
  | "deliver"
  | "ack"
  | "relay"
  | "call"
  | "hold"
  | "push"
  | "work";

/** What a verb usually means. The boxes at the ends of a step can change that: "write" to a queue means `send`. */
export interface Verb {
  readonly means: Operation | "reply" | "begin" | "commit";
  /**
   * `own` is kata's name for the operation. `command` is a Redis command, whose first argument
   * is a key. `plain` is any other verb.
   */
  readonly form: "own" | "command" | "plain";
  readonly attributes: Readonly<Record<string, string>>;
}

type Row = readonly [Verb["means"], Verb["form"], words: string, attributes?: Verb["attributes"]];

export const VERB_ROWS: readonly Row[] = [
  ["read", "own", "read"],
  ["read", "plain", "select get fetch query lookup look load scan search find check poll list"],
  ["read", "plain", "download retrieve getitem getobject"],
  ["read", "command", "exists hget hgetall lrange smembers sismember scard zcard zcount zscore"],
  ["read", "command", "zrange zrevrange zrangebyscore zrevrangebyscore zrank zrevrank llen"],
  ["read", "command", "geosearch georadius pfcount getbit"],
  ["read", "command", "mget hmget", { readers: "bulk" }],
  ["write", "own", "write"],
  ["write", "plain", "set put save store create append add record persist cache populate fill"],
  ["write", "plain", "index upload log putitem putobject wrote written"],
  ["write", "plain", "update mark", { mode: "update" }],
  ["write", "plain", "insert", { mode: "insert" }],
  ["write", "plain", "upsert", { mode: "overwrite" }],
  ["write", "plain", "increment decrement deduct", { mode: "add" }],
  ["write", "command", "mset hset hmset setex lpush rpush sadd zadd geoadd pfadd setbit expire"],
  ["write", "command", "incr incrby decr decrby hincrby zincrby", { mode: "add", guard: "atomic" }],
  ["write", "command", "setnx hsetnx", { guard: "unique", mode: "insert" }],
  ["delete", "own", "delete"],
  ["delete", "plain", "remove evict invalidate bust unlock purge clear deleteitem deleteobject"],
  ["delete", "command", "del unlink hdel srem zrem ltrim zremrangebyrank zremrangebyscore"],
  ["send", "own", "send"],
  ["send", "plain", "publish enqueue produce emit queue republish requeue dispatch sendmessage"],
  ["send", "command", "xadd"],
  ["deliver", "own", "deliver"],
  ["deliver", "plain", "consume dequeue receive pull receivemessage"],
  ["deliver", "command", "xread xreadgroup"],
  ["ack", "own", "ack"],
  ["ack", "plain", "acknowledge deletemessage"],
  ["ack", "command", "xack"],
  ["relay", "own", "relay"],
  ["relay", "plain", "cdc debezium"],
  ["call", "own", "call"],
  ["call", "plain", "invoke post patch forward submit"],
  ["hold", "own", "hold"],
  ["push", "own", "push"],
  ["push", "plain", "notify"],
  ["work", "own", "work"],
  ["reply", "plain", "reply respond return"],
  ["begin", "plain", "begin multi"],
  ["commit", "plain", "commit exec"],
];

/**
 * Verbs by lookup key. A Redis command must be spelled exactly, so that "expires" does not
 * match `EXPIRE`. Any other verb is looked up by its stem.
 */
const VERBS: ReadonlyMap<string, Verb> = new Map(
  VERB_ROWS.flatMap(([means, form, words, attributes = {}]) =>
    words
      .split(" ")
      .map(
        (word) =>
          [
            form === "command" ? word.toUpperCase() : stemFor(word),
            { means, form, attributes },
          ] as const,
      ),
  ),
);

/** Looks a word up in the verb table, which also has SQL statements and Redis commands. */
export function verbOf(word: Pick<Token, "text"> | undefined): Verb | undefined {
  return word && (VERBS.get(word.text.toUpperCase()) ?? VERBS.get(stemFor(word.text)));
}

export function isAccess(operation: string | undefined): boolean {
  return operation === "read" || operation === "write" || operation === "delete";
}
