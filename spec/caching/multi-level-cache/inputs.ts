/** Hierarchies and scripts of calls for `multi-level-cache`. */
import fc from "fast-check";
import {
  arg,
  call,
  type Call,
  type Domain,
  type Script,
  type ScriptOptions,
  scripts,
} from "kata/harness";
import type { Level, MultiLevelOptions } from "../../../katas/caching/multi-level-cache/stub.ts";
import { quietUses } from "../in-memory/uses.ts";

type Calls = Script<MultiLevelOptions, Call>;

const LETTERS = "abcdefg".split("");
const ODD_KEYS = [undefined, Number.NaN, 0, "0", null, "__proto__", 1n, "1"];
const LATENCIES_MS = [1, 2.5, 0, 0.0001];
const anyMs = fc
  .tuple(fc.nat(30), fc.constantFrom(1, 1 / 7, 1e-7, 1e9))
  .map(([n, unit]) => n * unit);
const anyLevels = fc.array<Level>(
  fc.record({ capacity: fc.integer({ min: 1, max: 4 }), latencyMs: anyMs }),
  { minLength: 1, maxLength: 6 },
);

function levelsOf(capacities: readonly number[]): Level[] {
  return capacities.map((capacity, i) => ({ capacity, latencyMs: LATENCIES_MS[i % 4]! }));
}

function callsOn(
  key: Domain,
): Required<Pick<ScriptOptions<MultiLevelOptions>, "writes" | "reads">> {
  return {
    writes: { set: [6, key, arg.value()], get: [5, key], delete: [2, key] },
    reads: { levelOf: [2, key], stats: [1] },
  };
}

export const mixed = scripts<MultiLevelOptions>({
  setup: {
    levels: arg.wide(
      arg.oneOf([[1, 1], [2, 2], [1], [1, 2, 1], [3, 1], [2, 1, 1, 2], [3, 1e6]].map(levelsOf), [
        levelsOf(Array<number>(12).fill(1)),
      ]),
      anyLevels,
    ),
    missPenaltyMs: arg.wide([100, 0, 0.5], anyMs),
  },
  ...callsOn(arg.key(LETTERS)),
  maxSteps: 40,
  maxSize: 300,
  stories: quietUses({ levels: levelsOf([2, 1]), missPenaltyMs: 1 }),
});

/** For the properties that need no second sweep. */
export const unswept = mixed.withoutSweep();

export const oddKeys = mixed.with(callsOn(arg.key<unknown>(ODD_KEYS, [])));

/** Three full levels of two. One key is set again, deleted, and looked for. */
export const rewrites: fc.Arbitrary<Calls> = fc.constantFrom(...LETTERS.slice(0, 6)).map((key) => ({
  setup: { levels: levelsOf([2, 2, 2]), missPenaltyMs: 9 },
  steps: [
    ...LETTERS.slice(0, 6).map((held) => call("set", held, 1)),
    call("set", key, 2),
    call("delete", key),
    call("get", key),
  ],
}));

/** More than 256 entries in a level. */
export const large: fc.Arbitrary<Calls> = fc.constant({
  setup: { levels: levelsOf([20, 260]), missPenaltyMs: 1 },
  steps: [
    ...Array.from({ length: 300 }, (_, i) => call("set", i, i)),
    ...Array.from({ length: 300 }, (_, i) => call("get", i)),
    call("stats"),
  ],
});

/** Three levels of one. Each subset of them is emptied, and then each key is looked for first. */
export const gaps: Calls[] = ["a", "b", "c", "ab", "ac", "bc", "abc"].flatMap((deleted) =>
  ["a", "b", "c"].map((wanted) => ({
    setup: {
      levels: [1 / 7, 3, 20].map((latencyMs) => ({ capacity: 1, latencyMs })),
      missPenaltyMs: 100,
    },
    steps: [
      ...Array.from("abc", (key) => call("set", key, 1)),
      ...Array.from(deleted, (key) => call("delete", key)),
      ...Array.from(`${wanted}abc`, (key) => call("get", key)),
    ],
  })),
);
