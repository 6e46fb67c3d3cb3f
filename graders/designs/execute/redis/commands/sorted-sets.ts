import { check } from "../check.ts";
import { compareText, type Keyspace, type Pair } from "../keyspace.ts";
import {
  DECIMAL,
  oneOf,
  parseInteger,
  parseOptions,
  parsePairs,
  printDouble,
  range,
} from "./arguments.ts";
import type { Command, Commands, Result } from "./command.ts";

const ADD_OPTIONS = { NX: 0, XX: 0, GT: 0, LT: 0, CH: 0, INCR: 0 };

/** An older command that is `ZRANGE` with fixed options. */
const rangeWith = (...fixed: string[]): Command => [
  -4,
  (keyspace, key, start, stop, ...args) => {
    parseOptions(args, { WITHSCORES: 0, LIMIT: 2 });
    return readRange(keyspace, key, start, stop, ...fixed, ...args);
  },
];

const removeRange = (select: typeof byScore): Command => [
  4,
  (keyspace, key, start, stop) => {
    const members = select(ranked(keyspace, key), start, stop).map(([member]) => member);
    return remove(keyspace, key, ...members);
  },
];

const pop = (isHighest: boolean): Command => [
  -2,
  (keyspace, key, count = "1", ...rest) => {
    check(rest.length === 0 && parseInteger(count) >= 0);
    const popped = ranked(keyspace, key, isHighest).slice(0, Number(count));
    remove(keyspace, key, ...popped.map(([member]) => member));
    return popped.flat();
  },
];

export const SORTED_SET_COMMANDS: Commands = {
  ZADD: [-4, add],
  ZINCRBY: [4, (keyspace, key, by, member) => add(keyspace, key, "INCR", by, member)],
  ZCARD: [2, (keyspace, key) => ranked(keyspace, key).length],
  ZCOUNT: [4, (keyspace, key, min, max) => byScore(ranked(keyspace, key), min, max).length],
  ZSCORE: [3, (keyspace, key, member) => new Map(ranked(keyspace, key)).get(member) ?? null],
  ZRANK: [3, (keyspace, key, member) => rankOf(ranked(keyspace, key), member)],
  ZREVRANK: [3, (keyspace, key, member) => rankOf(ranked(keyspace, key, true), member)],
  ZRANGE: [-4, readRange],
  ZREVRANGE: rangeWith("REV"),
  ZRANGEBYSCORE: rangeWith("BYSCORE"),
  ZREVRANGEBYSCORE: rangeWith("BYSCORE", "REV"),
  ZREM: [-3, remove],
  ZREMRANGEBYSCORE: removeRange(byScore),
  ZREMRANGEBYRANK: removeRange(range),
  ZPOPMIN: pop(false),
  ZPOPMAX: pop(true),
};

function ranked(keyspace: Keyspace, key: string, isReversed = false): readonly Pair[] {
  const members = keyspace.read(key, "zset") ?? [];
  return isReversed ? members.toReversed() : members;
}

function rankOf(members: readonly Pair[], member: string): number | null {
  const rank = members.findIndex(([name]) => name === member);
  return rank === -1 ? null : rank;
}

function parseScore(text: string): number {
  if (/^[+-]?inf$/i.test(text)) return text.startsWith("-") ? -Infinity : Infinity;
  check(DECIMAL.test(text) && Number.isFinite(Number(text)));
  return Number(text);
}

/** A bound that starts with `(` is left out of the range. */
function byScore(members: readonly Pair[], min: string, max: string): Pair[] {
  const [low = 0, high = 0] = [min, max].map((bound) => parseScore(bound.replace(/^\(/, "")));
  return members.filter(([, text]) => {
    const score = parseScore(text);
    return (
      (min.startsWith("(") ? score > low : score >= low) &&
      (max.startsWith("(") ? score < high : score <= high)
    );
  });
}

function add(keyspace: Keyspace, key: string, ...args: string[]): Result {
  const first = args.findIndex((word) => !(word.toUpperCase() in ADD_OPTIONS));
  const options = parseOptions(args.slice(0, first), ADD_OPTIONS);
  const pairs = parsePairs(args.slice(first));
  const comparison = oneOf(options, "NX", "GT", "LT");
  const existence = oneOf(options, "NX", "XX");
  check(!options.has("INCR") || pairs.length === 1);
  const before = ranked(keyspace, key);
  const scores = new Map(before.map(([member, score]) => [member, parseScore(score)]));
  let changes = 0;
  let newScore: string | null = null;
  for (const [text, member] of pairs) {
    const old = scores.get(member);
    const score = parseScore(text) + (options.has("INCR") ? (old ?? 0) : 0);
    if (existence === (old === undefined ? "XX" : "NX")) continue;
    if (old !== undefined && comparison === "GT" && score <= old) continue;
    if (old !== undefined && comparison === "LT" && score >= old) continue;
    if (score !== old) changes++;
    scores.set(member, score);
    newScore = printDouble(score);
  }
  const after = [...scores]
    .sort(([a, aScore], [b, bScore]) => aScore - bScore || compareText(a, b))
    .map(([member, score]): Pair => [member, printDouble(score)]);
  if (changes > 0) keyspace.write(key, "zset", after);
  if (options.has("INCR")) return newScore;
  return options.has("CH") ? changes : after.length - before.length;
}

function readRange(
  keyspace: Keyspace,
  key: string,
  start: string,
  stop: string,
  ...args: string[]
): Result {
  const options = parseOptions(args, { BYSCORE: 0, REV: 0, WITHSCORES: 0, LIMIT: 2 });
  check(options.has("BYSCORE") || !options.has("LIMIT"));
  const members = ranked(keyspace, key, options.has("REV"));
  const [min, max] = options.has("REV") ? [stop, start] : [start, stop];
  const found = options.has("BYSCORE") ? byScore(members, min, max) : range(members, start, stop);
  const [offset = 0, count = -1] = options.get("LIMIT")?.map(parseInteger) ?? [];
  const page = offset < 0 ? [] : found.slice(offset, count < 0 ? undefined : offset + count);
  return options.has("WITHSCORES") ? page.flat() : page.map(([member]) => member);
}

function remove(keyspace: Keyspace, key: string, ...members: string[]): number {
  const before = ranked(keyspace, key);
  const kept = before.filter(([member]) => !members.includes(member));
  if (kept.length < before.length) keyspace.write(key, "zset", kept);
  return before.length - kept.length;
}
