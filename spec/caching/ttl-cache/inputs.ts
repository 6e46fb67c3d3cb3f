/** Scripts of timed calls for `ttl-cache`. */
import fc from "fast-check";
import {
  arg,
  awkward,
  callAt,
  type Domain,
  type Script,
  type ScriptOptions,
  scripts,
  type Step,
  verbatim,
} from "kata/harness";
import { SeededRandom } from "kata/kit";
import { quietUses } from "../in-memory/uses.ts";

export interface Setup {
  readonly ttlMs: number;
  readonly capacity?: number | undefined;
}
type Calls = Script<Setup, Step>;

const LETTERS = ["a", "b", "c", "d", "e", "f"];
const LONG_TTLS = [2 ** 31, 2 ** 32 + 1, 1e15];
const READS = ["get", "has", "ttl", "size"] as const;

function callsOn(key: Domain): Required<Pick<ScriptOptions<Setup>, "writes" | "reads">> {
  const ttlMs = arg.optional(
    arg.wide(arg.oneOf([2, 1, 5, 20, Infinity], LONG_TTLS), awkward.timeMs(1, 1e12)),
  );
  return {
    writes: { set: [8, key, arg.value(), ttlMs], delete: [2, key], prune: [1] },
    reads: { size: 1, get: [3, key], has: [1, key], ttl: [1, key] },
  };
}

/** TTLs and gaps are a few ms, so calls often meet a deadline exactly. */
export const mixed = scripts<Setup>({
  setup: {
    ttlMs: arg.oneOf([10, 3, Infinity], [1, ...LONG_TTLS]),
    capacity: arg.wide<number | undefined>(
      arg.oneOf([2, 1, 3, undefined], [1e6, Infinity]),
      fc.integer({ min: 4, max: 12 }),
    ),
  },
  ...callsOn(arg.key(LETTERS)),
  gapsMs: [0, 0, 0, 1, 1, 2, 5],
  maxSize: 300,
  stories: quietUses({ ttlMs: 10, capacity: 2 }),
});

/** Each list has keys that a plain object or `===` would confuse. */
export const oddKeys = fc.oneof(
  ...[
    [0, -0, "0", Number.NaN, "NaN"],
    [undefined, null, "undefined", "__proto__", "constructor"],
    [{ id: 1 }, { id: 2 }, "[object Object]", 1, "1", 1n],
  ].map((pool) => mixed.with(callsOn(arg.key<unknown>(pool, [])))),
);

function step(atMs: number, method: string, ...args: unknown[]): Step {
  if (method !== "size") return callAt(atMs, method, ...args);
  return { ...callAt(atMs, method), ...verbatim(`at ${atMs} ms: size`) };
}

/** One entry, and one call in its last ms or at its deadline. */
export const atTheDeadline: fc.Arbitrary<Calls> = fc
  .tuple(
    fc.constantFrom(0, 1_700_000_000_000, 999_000_000_000_000),
    fc.constantFrom(100, 1, 2 ** 31, 2 ** 32 + 1, 10 ** 12),
    fc.constantFrom(0, -1),
    fc.constantFrom<string>(...READS, "delete"),
  )
  .map(([atMs, ttlMs, offsetMs, op]) => ({
    setup: { ttlMs },
    steps: [step(atMs, "set", "a", 1), step(atMs + ttlMs + offsetMs, op, "a")],
  }));

/** One entry, which is read during its TTL. */
export const readBeforeExpiry: fc.Arbitrary<Calls> = fc
  .tuple(fc.integer({ min: 1, max: 99 }), fc.constantFrom(...READS))
  .map(([atMs, op]) => ({
    setup: { ttlMs: 100 },
    steps: [step(0, "set", "a", 1), step(atMs, op, "a"), step(100, "get", "a")],
  }));

/** One key is set twice, then inspected around both deadlines. */
export const overwrites: fc.Arbitrary<Calls> = fc
  .tuple(fc.constantFrom(50, 0, 99, 100, 150), fc.constantFrom(100, 10, 500), fc.boolean())
  .map(([atMs, ttlMs, deletes]) => ({
    setup: { ttlMs: 100 },
    steps: [
      step(0, "set", "a", 1),
      ...(deletes ? [step(atMs, "delete", "a")] : []),
      step(atMs, "set", "a", 2, ttlMs),
      ...[100, atMs + ttlMs - 1, atMs + ttlMs]
        .filter((lookMs) => lookMs >= atMs)
        .sort((a, b) => a - b)
        .flatMap((lookMs) => [step(lookMs, "prune"), step(lookMs, "get", "a")]),
    ],
  }));

/** More keys than fit, all with one deadline. */
export const ties: fc.Arbitrary<Calls> = fc
  .tuple(fc.constantFrom(10, Infinity), fc.array(fc.constantFrom(...LETTERS), { size: "small" }))
  .map(([ttlMs, more]) => ({
    setup: { ttlMs, capacity: 3 },
    steps: [
      ...["a", "b", "c", ...more].map((key) => step(0, "set", key, 1)),
      ...LETTERS.map((key) => step(0, "has", key)),
    ],
  }));

/** Enough entries for a deep heap. Some are replaced, deleted or evicted, and the rest run out. */
export const crowded: fc.Arbitrary<Calls> = fc.noShrink(fc.nat()).map((seed) => {
  const random = new SeededRandom(seed);
  const keys = Array.from({ length: 700 }, () => random.below(600));
  return {
    setup: { ttlMs: 1, capacity: 300 },
    steps: [
      ...keys.map((key, i) =>
        i % 8 === 7 ? step(0, "delete", key) : step(0, "set", key, i, 1 + random.below(200)),
      ),
      ...keys.map((key) => step(0, "has", key)),
      ...keys.slice(0, 200).flatMap((key, i) => [step(i, "get", key), step(i, "size")]),
    ],
  };
});
