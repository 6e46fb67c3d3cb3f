/** Scripts for `staged-kv-store`. Each uses only the methods of its level and earlier ones. */
import fc from "fast-check";
import { arg, call, callAt, FRAGILE_TEXT, type Script, scripts, type Step } from "kata/harness";
import type { Setup } from "./open-store.ts";

/** Keys that are prefixes of each other, that sort unexpectedly, or that a regular expression confuses. */
const key = arg.key(["a", "b", "ab"], ["B", "A", "ba", "9", "10", "."]);
const value = arg.value(["x", "y", ""], ["X", "x "]);
const prefix = arg.oneOf(["", "a", "b", ""], key.edges);
const ttlMs = arg.integer(1, 1e12, [5, 1, 2, 3, 10]);
const earlier = arg.instant([0, -1, -2, -3, -5, -10, -20]);

const WRITES = { set: [4, key, value], delete: [1, key] } as const;
const READS = { get: [1, key], scan: [1, prefix], size: [1], count: [1, value] } as const;
const NESTING = { begin: [3], commit: [2], rollback: [2] } as const;
const PAST = { getAt: [3, key, earlier], scanAt: [2, prefix, earlier] } as const;

const many = (make: (i: number) => Step[]): Step[] =>
  Array.from({ length: 300 }, (_, i) => make(i)).flat();
const timed = (...steps: Step[]): Script<Setup, Step> => ({ setup: { hasClock: true }, steps });

export const expiryInTransactions = scripts<Setup>({
  setup: { hasClock: [true] },
  writes: { setFor: [5, key, value, ttlMs], ...WRITES, set: [2, key, value], ...NESTING },
  reads: { ...READS, ttl: [1, key] },
  gapsMs: [0, 0, 0, 1, 1, 2, 5],
  maxSteps: 40,
  maxSize: 300,
});

/** The first levels know no time. */
export const queries = expiryInTransactions
  .only(...Object.keys({ ...WRITES, ...READS }))
  .with({ setup: { hasClock: [undefined] }, writes: WRITES, gapsMs: [], maxSteps: 30 });

/** A wrong order shows with keys that explain themselves. */
export const sorted = queries.with({
  stories: [{ setup: {}, steps: [call("set", "a", "x"), call("set", "B", "x"), call("scan", "")] }],
});

const ODD = [
  "__proto__",
  "constructor",
  "*",
  "[",
  "a",
  "a!",
  "a,b",
  "\uffff\uffffa",
  "😀",
  "\ud83d",
  "",
  " ",
  "a ",
  "a\uffff",
  "x".repeat(300),
];
export const oddStrings = queries.with({
  writes: { set: [8, ODD, ["x", "__proto__", "constructor"]], delete: [1, ODD] },
  reads: { get: [1, ODD], scan: [3, ["", "", "", ...ODD]], count: [1, ODD.slice(0, 2)] },
  stories: [
    {
      setup: {},
      steps: [
        ...ODD.map((it) => call("set", it, it)),
        ...["get", "scan", "count", "delete"].flatMap((method) =>
          ODD.map((it) => call(method, it)),
        ),
      ],
    },
  ],
});

export const basics = queries.only("set", "delete", "get").with({
  stories: [{ setup: {}, steps: [call("set", "a", FRAGILE_TEXT), call("get", "a")] }],
});

const deepNesting = [
  ...many((i) => [call("begin"), call("set", `k${i}`, `v${i}`)]),
  ...many((i) => [call(i % 3 === 2 ? "rollback" : "commit"), call("size")]),
];
export const nested = queries.with({
  writes: NESTING,
  maxSteps: 40,
  stories: [
    { setup: {}, steps: deepNesting },
    // A key is written twice before a rollback, the second time perhaps in an inner transaction.
    ...[[call("set", "a", "y")], [call("begin"), call("set", "a", "y"), call("commit")]].map(
      (again) => ({
        setup: {},
        steps: [call("begin"), call("set", "a", "x"), ...again, call("rollback"), call("get", "a")],
      }),
    ),
  ],
});

const untransacted = expiryInTransactions.with({
  writes: { begin: [0], commit: [0], rollback: [0] },
});

export const expiry = untransacted.with({
  stories: [
    timed(callAt(0, "setFor", "a", FRAGILE_TEXT, 5), callAt(0, "get", "a")),
    timed(
      ...many((i) => [callAt(0, "setFor", `k${i}`, "x", 1 + ((i * 77) % 300))]),
      ...[1, 2, 50, 51, 299, 300].map((atMs) => callAt(atMs, "count", "x")),
    ),
  ],
});

/** The clock steps back only right after a `setFor`, and time stays at 0 without one. */
export const oddClocks = fc.constantFrom(
  timed(callAt(9, "setFor", "a", "x", 5), callAt(2, "ttl", "a")),
  timed(callAt(9, "setFor", "a", "x", 5), callAt(2, "setFor", "b", "x", 5), callAt(2, "ttl", "b")),
  { setup: {}, steps: [call("setFor", "a", "x", 1), call("ttl", "a")] },
);

/** Each two writes of one value, which may differ in nothing but the TTL. */
const REWRITES: [string, ...unknown[]][] = [
  ["set", "a", "x"],
  ["setFor", "a", "x", 5],
  ["setFor", "a", "x", 9],
  ["delete", "a"],
];
const rewrites = (between: (first: Step, second: Step) => Step[]): Script<Setup, Step>[] =>
  REWRITES.flatMap((first) =>
    REWRITES.map((second) =>
      timed(
        ...between(callAt(0, ...first), callAt(2, ...second)),
        ...Array.from({ length: 14 }, (_, atMs) => callAt(20, "getAt", "a", atMs)),
      ),
    ),
  );

export const past = expiryInTransactions.with({
  writes: { begin: [2], commit: [3], rollback: [1] },
  reads: { ...PAST, scan: [0], size: [0], count: [0] },
  stories: [
    // A write counts from its commit.
    timed(
      callAt(0, "begin"),
      callAt(0, "set", "a", "x"),
      callAt(5, "commit"),
      callAt(5, "getAt", "a", 4),
    ),
    timed(
      ...many((i) => [callAt(i, "set", "a", `v${i}`), callAt(i, "set", `k${i}`, "x")]),
      ...[0, 1, 150, 299].map((atMs) => callAt(9e14, "getAt", "a", atMs)),
      callAt(9e14, "scanAt", "", 299),
    ),
    ...["commit", "rollback"].flatMap((end) =>
      [3, 8].flatMap((atMs) =>
        rewrites((first, second) => [first, callAt(1, "begin"), second, callAt(atMs, end)]),
      ),
    ),
  ],
});

export const snapshots = untransacted.with({
  writes: { snapshot: [3], restore: [4, ["#1", "#2", "#1", "#3"]] },
  reads: PAST,
  stories: [
    timed(
      ...many((i) => [callAt(i, "set", "a", `v${i}`), callAt(i, "snapshot")]),
      ...["#1", "#300", "#2"].flatMap((id) => [
        callAt(9e14, "restore", id),
        callAt(9e14, "get", "a"),
      ]),
    ),
    ...rewrites((first, second) => [
      first,
      callAt(1, "snapshot"),
      second,
      ...[3, 4].flatMap((atMs) => [callAt(atMs, "restore", "#1"), callAt(atMs, "ttl", "a")]),
    ]),
  ],
});
