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

/** What a verb usually means. The two boxes of a step can give it another meaning. */
export interface Verb {
  readonly means: Operation | "reply" | "begin" | "commit";
  /** `own` is kata's name of the operation. A `command` of Redis takes a key as its first argument. */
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
  ["ack", "plain", "acknowledge deletemessage xack"],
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

/** A command is found only as it is spelled, so that "expires" is no command. Any other verb is found by its stem. */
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

/** The verb that a word can be. SQL's statements and Redis's commands are verbs like any other. */
export function verbOf(word: Pick<Token, "text"> | undefined): Verb | undefined {
  return word && (VERBS.get(word.text.toUpperCase()) ?? VERBS.get(stemFor(word.text)));
}

export function isAccess(operation: string | undefined): boolean {
  return operation === "read" || operation === "write" || operation === "delete";
}
