import { expect, test } from "vitest";
import { CannotRun, START_SECONDS } from "../values/value.ts";
import { canRunCommand, closeConnection, EMPTY_REDIS, keysOf, runCommand } from "./redis.ts";
import type { Redis, Reply } from "./redis.ts";

/** Runs lines such as `ana GET k`. A number moves the clock to that many seconds after the start. */
function play(...lines: (string | number)[]): { redis: Redis; replies: Reply[] } {
  let redis = EMPTY_REDIS;
  let nowSeconds = START_SECONDS;
  const replies: Reply[] = [];
  for (const line of lines) {
    if (typeof line === "number") nowSeconds = START_SECONDS + line;
    else {
      const [session = "", ...words] = line.split(" ");
      const step = runCommand(redis, words, { session, nowSeconds });
      redis = step.redis;
      replies.push(step.reply);
    }
  }
  return { redis, replies };
}

// The expected replies are from the documentation of EXPIRE, TTL, TIME and transactions.
test.each<[string, (string | number)[], Reply]>([
  ["a key lives until its TTL ends", ["a SET k v EX 600", 599, "b SET k w NX"], null],
  ["a key is gone when its TTL ends", ["a SET k v EX 600", 600, "b SET k w NX"], "OK"],
  ["PX counts milliseconds", ["a SET k v PX 1500", 1, "a PTTL k"], 500],
  ["TTL counts down", ["a SETEX k 600 v", 100, "a TTL k"], 500],
  ["an expired key has no TTL", ["a PSETEX k 600 v", 1, "a TTL k"], -2],
  ["EXAT is a Unix time", [`a SET k v EXAT ${START_SECONDS + 60}`, 20, "a TTL k"], 40],
  ["EXPIRE starts the TTL again", ["a SETEX k 60 v", 50, "a EXPIRE k 60", 100, "a TTL k"], 10],
  ["GT refuses the same time", ["a SETEX k 60 v", 10, "a EXPIRE k 50 GT"], 0],
  ["LT refuses the same time", ["a SETEX k 60 v", 10, "a EXPIRE k 50 LT"], 0],
  ["SET clears the TTL", ["a SETEX k 60 v", "a SET k w", 100, "a GET k"], "w"],
  ["INCR keeps the TTL", ["a SETEX k 60 5", 30, "a INCR k", 61, "a INCR k"], 1],
  ["a hash expires whole", ["a HSET k f 1", "a EXPIRE k 9", "a HSET k g 1", 10, "a HLEN k"], 0],
  ["expiry aborts a transaction", ["a SETEX k 9 v", "a WATCH k", "a MULTI", 10, "a EXEC"], null],
  ["expiry before WATCH does not", ["a SETEX k 9 v", 10, "a WATCH k", "a MULTI", "a EXEC"], []],
  ["a queued TTL starts at EXEC", ["a MULTI", "a SETEX k 9 v", 5, "a EXEC", "a TTL k"], 9],
  ["TIME has seconds and microseconds", [1.25, "a TIME"], [String(START_SECONDS + 1), "250000"]],
])("%s", (_, lines, reply) => {
  expect(play(...lines).replies.at(-1)).toEqual(reply);
});

// The members and the first three ranges are from the documentation of ZRANGEBYSCORE.
test.each([
  ["1 2", ["one", "two"]],
  ["(1 2", ["two"]],
  ["(1 (2", []],
  ["-inf (3", ["one", "two"]],
])("the scores %s include %j", (bounds, members) => {
  const { replies } = play("a ZADD k 1 one 2 two 3 three", `a ZRANGEBYSCORE k ${bounds}`);
  expect(replies.at(-1)).toEqual(members);
});

test("equal states have equal JSON, whatever led to them", () => {
  const one = play("a SET x 1", "a SADD s p q", "a WATCH x s", "b MULTI");
  const other = play(
    "b SADD s q",
    "b SADD s p",
    "c SETEX x 9 0",
    "c PERSIST x",
    "c WATCH x",
    "c INCR x",
    "c UNWATCH",
    "b MULTI",
    "a WATCH s",
    "a WATCH x",
  );
  expect(JSON.stringify(other.redis)).toBe(JSON.stringify(one.redis));
});

test("a command leaves the earlier state as it was", () => {
  const { redis } = play("a RPUSH k x", "a WATCH k");
  const before = JSON.stringify(redis);
  runCommand(redis, ["RPUSH", "k", "y"], { session: "b", nowSeconds: START_SECONDS });
  expect(JSON.stringify(redis)).toBe(before);
});

test("closing a connection drops its queued commands", () => {
  const { redis } = play("a WATCH k", "a MULTI", "a SET k v");
  expect(closeConnection(redis, "a")).toEqual(EMPTY_REDIS);
  expect(closeConnection(redis, "b")).toEqual(redis);
});

test("shows the live keys", () => {
  const { redis } = play(
    "a SETEX gone 5 v",
    "a SETEX hold 60 ana",
    "a RPUSH list b a",
    "a ZADD due 2 a 1 b",
  );
  expect(keysOf(redis, START_SECONDS + 10)).toEqual([
    { key: "due", value: "{b: 1, a: 2}" },
    { key: "hold", value: "ana", expiresAtSeconds: START_SECONDS + 60 },
    { key: "list", value: "[b, a]" },
  ]);
});

test.each([
  ["a SET k v", "HGET k f"],
  ["a SET k v", "SET k v SOON"],
  ["a SET k 9007199254740991", "INCR k"],
  ["a SETBIT k 1 1", "MGET k"],
])("after %s, names %s as what it cannot run", (first, command) => {
  expect(() => play(first, `a ${command}`)).toThrow(new CannotRun(command));
});

test("knows its commands in any case", () => {
  expect(["set", "Multi", "ZADD"].every(canRunCommand)).toBe(true);
  expect(["BLPOP", "constructor", "__proto__"].some(canRunCommand)).toBe(false);
});
