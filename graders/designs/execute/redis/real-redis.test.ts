import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findServers } from "../../../fixtures/real-servers.ts";
import {
  interleavings,
  LUA_EXPRESSIONS,
  REDIS_KEYS,
  type Sent,
} from "../../../fixtures/redis-commands.ts";
import { Redis as Client } from "../../../serve/real/clients.ts";
import { CannotRun } from "../values/value.ts";
import { DATA_COMMANDS } from "./commands/call.ts";
import { EMPTY_REDIS, runCommand, type Redis } from "./redis.ts";

const SEARCH = { seed: 1, numRuns: 1_500 };
const NOW_SECONDS = Math.floor(Date.now() / 1000);
const ERROR = Symbol("error");

/** The command that reads a whole key of each type. */
const READERS: Readonly<Record<string, string>> = {
  string: "GET",
  hash: "HGETALL",
  list: "LRANGE 0 -1",
  set: "SMEMBERS",
  zset: "ZRANGE 0 -1 WITHSCORES",
};

const urls = findServers();
let clients: Record<Sent["session"], Client>;

/** The server's reply, or `ERROR` if it is or contains one. */
async function sendToReal({ session, words }: Omit<Sent, "isCareless">): Promise<unknown> {
  const [name = "", ...args] = words;
  const reply = await clients[session].call(name, args).catch((error: Error) => {
    if (error.name !== "ReplyError") throw error;
    return error;
  });
  return [reply].flat().some((part) => part instanceof Error) ? ERROR : reply;
}

function sendToOurs(redis: Redis, { session, words }: Omit<Sent, "isCareless">) {
  try {
    return runCommand(redis, words, { session, nowSeconds: NOW_SECONDS });
  } catch (error) {
    if (error instanceof CannotRun) return { redis, reply: ERROR };
    throw error;
  }
}

/** Rounds TTLs, the only large numbers, to the three digits that they were set with. */
function withoutElapsedTime(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(withoutElapsedTime);
  return typeof reply === "number" && reply > 1e5 ? Number(reply.toPrecision(3)) : reply;
}

/** Lua 5.1 keeps one constant for 0 and -0, so the sign depends on which comes first in a script. */
function withUnsignedZeros(reply: unknown): string {
  return String(reply).replaceAll("-0", "0");
}

async function expectSameKeys(redis: Redis): Promise<void> {
  for (const key of REDIS_KEYS) {
    const type = await clients.ana.type(key);
    const ours = new Map(redis.keys).get(key)?.type.replace("bitmap", "string") ?? "none";
    expect(ours, `the type of ${key}`).toBe(type);
    if (type === "none") continue;
    const readers = key === "bits" ? ["GETBIT 2", "GETBIT 3"] : [READERS[type]!];
    for (const [name = "", ...args] of [...readers, "TTL"].map((reader) => reader.split(" "))) {
      const words = [name, key, ...args];
      const real = await sendToReal({ session: "ana", words });
      const { reply } = sendToOurs({ ...redis, transactions: [] }, { session: "ana", words });
      const sorted = name === "SMEMBERS" ? [real].flat().map(String).sort() : real;
      expect(withoutElapsedTime(reply), words.join(" ")).toEqual(withoutElapsedTime(sorted));
    }
  }
}

async function endTransactions(): Promise<void> {
  for (const session of ["ana", "ben"] as const)
    await Promise.all(["DISCARD", "UNWATCH"].map((name) => sendToReal({ session, words: [name] })));
}

describe.skipIf(urls === undefined)("kata and a real Redis agree", () => {
  beforeAll(() => {
    // Other tests share the server, and use its database 0.
    const connect = () => new Client(urls!.redis, { db: 7, protocol: 2 });
    clients = { ana: connect(), ben: connect() };
  });
  afterAll(() => {
    for (const client of Object.values(clients)) client.disconnect();
  });

  test("on every reply and the final keys, for two connections' commands in any order", async () => {
    const compared = new Set<string>();
    const property = fc.asyncProperty(interleavings(NOW_SECONDS), async (commands) => {
      await endTransactions();
      await clients.ana.flushdb();
      let redis = EMPTY_REDIS;
      for (const sent of commands) {
        const name = sent.words[0]!.toUpperCase();
        const queued = new Map(redis.transactions).get(sent.session)?.queued;
        const real = await sendToReal(sent);
        const ours = sendToOurs(redis, sent);
        const causes = name === "EXEC" ? [sent.words, ...(queued ?? [])] : [sent.words];
        const mayRefuse = commands.some((it) => it.isCareless && causes.includes(it.words));
        if (ours.reply === ERROR && real !== ERROR && mayRefuse) return;
        expect(withoutElapsedTime(ours.reply), name).toEqual(withoutElapsedTime(real));
        // Redis keeps what a script or a transaction did before its error. kata ends the run.
        if (real === ERROR && (queued || name === "EVAL" || name === "EXEC")) return;
        if (real !== ERROR && real !== "QUEUED")
          compared.add(name === "EXEC" && real === null ? "aborted EXEC" : name);
        redis = ours.redis;
      }
      await endTransactions();
      await expectSameKeys(redis);
    });
    await fc.assert(property, SEARCH);
    const names = [...Object.keys(DATA_COMMANDS), "EVAL", "EXEC", "aborted EXEC"];
    expect(names.filter((name) => !compared.has(name))).toEqual(["TIME", "SMEMBERS"]);
  });

  test("on the value of a Lua expression", async () => {
    await endTransactions();
    for (const expression of fc.sample(LUA_EXPRESSIONS, SEARCH)) {
      const source = `local x = ${expression} return type(x) .. ' ' .. tostring(x)`;
      const sent = { session: "ana", words: ["EVAL", source, "1", "a", "5", "ana"] } as const;
      const [real, { reply }] = [await sendToReal(sent), sendToOurs(EMPTY_REDIS, sent)];
      // kata does not print the result of a division by zero, which differs between C libraries.
      if (reply === ERROR && /[/%]/.test(expression)) continue;
      expect(withUnsignedZeros(reply), expression).toBe(withUnsignedZeros(real));
    }
  });
});
