import { expect, test } from "vitest";
import { constant } from "../../model/expressions.ts";
import { parseRedis } from "./parse-redis.ts";

const after = (seconds: number) => ({ kind: "after", seconds: constant(seconds) });
const param = (name: string) => ({ kind: "param", name });

test.each([
  ["GET a:1", { effect: "read", set: [] }],
  ["SET a:1 v", { effect: "replace", set: [{ column: "", value: constant("v") }] }],
  ["SET a:1 v NX PX 1500", { effect: "insert", onConflict: { set: [] }, expiry: after(1.5) }],
  ["SET a:1 v XX KEEPTTL", { effect: "update", expiry: { kind: "keep" } }],
  ["SET a:1 v EX 24*3600", { expiry: after(86_400) }],
  ['SET a:1 "NX EX 5"', { effect: "replace", command: { options: [] } }],
  ["SETEX a:1 60 {url}", { expiry: after(60), set: [{ value: param("url") }] }],
  ["PEXPIRE a:1 500 GT", { effect: "update", expiry: after(0.5), command: { options: ["GT"] } }],
  ["EXPIRE a:1 window", { expiry: { kind: "after", seconds: param("window") } }],
  ["EXPIREAT a:1 :end", { expiry: { kind: "at", time: param("end") } }],
  ["PERSIST a:1", { expiry: { kind: "never" } }],
  ["HSET a:1 x 1 y :y", { set: [{ column: "x" }, { column: "y", value: param("y") }] }],
  ["HINCRBY a:1 n -2", { set: [{ column: "n", value: { op: "+", args: [{}, constant(-2)] } }] }],
  [
    "ZREMRANGEBYSCORE a:1 0 now - 60",
    {
      effect: "delete",
      command: { args: [{}, {}, { op: "-", args: [{ kind: "now" }, constant(60)] }] },
    },
  ],
  ["XREADGROUP GROUP g c COUNT 5 STREAMS jobs >", { key: { text: "jobs" } }],
  ["FCALL_RO peek 2 a:1 a:2 x", { effect: "read", keys: [{}, {}], args: [constant("x")] }],
  ["discard", { kind: "transaction", action: "rollback", isQueued: true }],
])("%s", (text, expected) => expect(parseRedis(text)).toMatchObject(expected));

test.each(["{id}", "${id}", "{{id}}", "<id>", "$id", "%(id)s"])(
  "%s is a parameter of a key",
  (it) =>
    expect(parseRedis(`GET user:${it}:feed`)).toMatchObject({
      key: { parts: [constant("user:"), param("id"), constant(":feed")] },
    }),
);

test.each([
  "GET",
  "GET a b",
  "SET a v NX XX",
  "SET a v EX",
  "SET a v EX 5 PX 5",
  "HSET a x 1 EX 5",
  "SET a v EX 0",
  'SET a "open',
  "INCR a 5",
  "EVAL x 2 a",
  "FETCH a",
  "constructor",
])("Redis refuses %s, and so does kata", (text) => expect(parseRedis(text)).toBeUndefined());
