/** Scripts of `shard-directory`, in the steps of operator.ts. */
import fc from "fast-check";
import { arg, awkward, call, type Script, scripts, type Step } from "kata/harness";
import type { ShardDirectoryOptions as Setup } from "../../../katas/partitioning/shard-directory/stub.ts";

const key = arg.key(["a", "b", "c", "d", "e", "f"]);
const shard = ["s2", "s1", "s3"];
const TWO_SHARDS: Setup = { shards: ["s1", "s2"], maxChunkKeys: 2 };

export const mixed = scripts<Setup>({
  setup: {
    shards: [["s1", "s2"], ["s1", "s2", "s3"], ["s1"]],
    maxChunkKeys: arg.integer(2, Infinity, [2, 2, 3, 4]),
  },
  writes: {
    insert: [10, key],
    remove: [2, key],
    begin: [4, key, shard],
    commit: [3, key],
    abort: [2, key],
    move: [3, key, shard],
    addShard: [2, shard],
    drainShard: [1, shard],
  },
  reads: {
    locate: [1, key],
    writeTargets: [2, key],
    currentRoutes: [2, key],
    chunks: [1],
    version: 1,
  },
  maxSteps: 40,
  maxSize: 300,
});

/** A story on two shards, followed by a split and by a look at both halves. */
function thenSplit(...first: Step[]): Script<Setup, Step> {
  const split = ["c", "a", "b"].map((it) => call("insert", it));
  const look = ["writeTargets", "currentRoutes"].flatMap((it) => [call(it, "a"), call(it, "c")]);
  return { setup: TWO_SHARDS, steps: [...first, ...split, ...look, call("commit", "a"), ...look] };
}

const longKeys = (length: number): Script<Setup, Step> => ({
  setup: TWO_SHARDS,
  steps: [...awkward.longKeys(length).map((it) => call("insert", it)), call("chunks")],
});
const scrambled = Array.from({ length: 310 }, (_, i) => call("insert", `k${(i * 7) % 310}`));
export const splits = mixed.only("insert", "remove", "chunks").with({
  stories: [
    { setup: { shards: ["s1"], maxChunkKeys: 280 }, steps: [...scrambled, call("chunks")] },
    longKeys(201),
  ],
});

export const liveMoves = mixed.only("insert", "begin", "commit", "abort", "writeTargets").with({
  stories: [
    thenSplit(call("begin", "a", "s2")),
    ...["s1", "s2"].map((it) => thenSplit(call("begin", "a", "s2"), call("drainShard", it))),
  ],
});

export const routes = mixed
  .only("insert", "move", "locate", "currentRoutes")
  .with({ stories: [thenSplit(call("move", "a", "s2"), call("move", "a", "s1"))] });

export const oddNames = mixed.only("insert", "remove", "chunks", "writeTargets").with({
  hostileKeys: true,
  setup: { shards: [["__proto__", "constructor"]] },
  writes: { move: [3, key, ["constructor", "__proto__"]] },
  stories: [longKeys(4_201)],
});

export const histories = mixed.only("insert", "begin", "abort", "move", "addShard", "drainShard");

interface Load {
  /** Chunks that the shard owns and that are not moving. */
  readonly resting: number;
  /** Chunks that are moving to it. */
  readonly incoming?: number;
  readonly isDraining?: boolean;
}

/** Gives shards "s0", "s1" and so on these loads, from a shard "old" that is then drained. */
export function loaded(loads: readonly Load[]): Script<Setup, Step> {
  const places = loads
    .flatMap(({ resting, incoming = 0 }, n) =>
      Array.from({ length: resting + incoming }, (_, i) => ({ n, i, isResting: i < resting })),
    )
    .sort((a, b) => a.i - b.i);
  // "Z" sorts before "a" with `<`, but not in a locale.
  const keyAt = (i: number): string => `${i < 4 ? "Z" : "a"}${100 + i}`;
  const steps = [
    ...[...places.keys(), places.length].map((i) => call("insert", keyAt(i))),
    ...places.map(({ n, isResting }, i) => call(isResting ? "move" : "begin", keyAt(i), `s${n}`)),
    ...loads.flatMap(({ isDraining }, n) => (isDraining ? [call("drainShard", `s${n}`)] : [])),
    call("drainShard", "old"),
  ];
  return { setup: { shards: ["old", ...loads.map((_, n) => `s${n}`)], maxChunkKeys: 2 }, steps };
}

/** Chunks are leaving an active shard for another, and then any of the three is drained. */
export const leaving = [3, 4, 6].flatMap((keys) =>
  ["a", "ab"].flatMap((moving) =>
    shard.map((drained) =>
      fc.constant<Script<Setup, Step>>({
        setup: { shards: ["s1", "s2", "s3"], maxChunkKeys: 2 },
        steps: [
          ...Array.from("abcdef".slice(0, keys), (it) => call("insert", it)),
          ...Array.from(moving, (it) => call("begin", it, "s3")),
          call("drainShard", drained),
        ],
      }),
    ),
  ),
);

const load = fc.record({
  resting: fc.nat(5),
  incoming: fc.constantFrom(0, 0, 0, 0, 1, 2, 6),
  isDraining: fc.constantFrom(false, false, false, true),
});
export const clusters = fc.array(load, { minLength: 1, maxLength: 4 }).map(loaded);
