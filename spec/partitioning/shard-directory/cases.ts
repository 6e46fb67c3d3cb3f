/** Worked cases of `shard-directory`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/shard-directory/stub.ts";

export function splitCases({ ShardDirectory }: Pick<typeof Stub, "ShardDirectory">): WorkedCases {
  return {
    '12,001 ascending keys, from "100000" on, are inserted with a maxChunkKeys of 12,000 and of 2':
      () => {
        for (const [maxChunkKeys, chunks] of [
          [12_000, 2],
          [2, 12_000],
        ] as const) {
          const directory = new ShardDirectory({ shards: ["s1"], maxChunkKeys });
          for (const i of upTo(12_001)) directory.insert(`${1e5 + i}`);
          equal(directory.chunks().length, chunks, `chunks of at most ${maxChunkKeys} keys`);
        }
      },
  };
}

export function planCases({ ShardDirectory }: Pick<typeof Stub, "ShardDirectory">): WorkedCases {
  return {
    "a shard with 1,100 chunks is drained": () => {
      const directory = new ShardDirectory({ shards: ["s1", "s2"], maxChunkKeys: 2 });
      for (const i of upTo(1_101)) directory.insert(`${1e5 + i}`);
      directory.drainShard("s1");
      equal(directory.plan().length, 1_100, "planned moves");
    },
    "a shard's 4 chunks lose all their keys, and then it is drained": () => {
      const directory = new ShardDirectory({ shards: ["s1", "s2"], maxChunkKeys: 2 });
      for (const key of "abcde") directory.insert(key);
      for (const key of "abcde") directory.remove(key);
      equal(directory.plan().length, 2, "planned moves before the drain");
      directory.drainShard("s1");
      equal(directory.plan().length, 4, "planned moves");
    },
  };
}

export function oldRouteCases({
  ShardDirectory,
}: Pick<typeof Stub, "ShardDirectory">): WorkedCases {
  return {
    'the chunk of "a" moves away and back; then the chunk of "b" moves 1,100 times, and that of "c" never':
      () => {
        const directory = new ShardDirectory({ shards: ["s1", "s2"], maxChunkKeys: 2 });
        for (const key of "abcd") directory.insert(key);
        for (const i of upTo(1_102)) {
          const chunk = i < 2 ? "" : "b";
          directory.beginMove({ chunk, from: `s${1 + (i % 2)}`, to: `s${2 - (i % 2)}` });
          directory.commitMove(chunk);
        }
        for (const key of "abc")
          equal(
            directory.isCurrent(key, { shard: "s1", version: 1 }),
            key === "c",
            `whether the first route of "${key}" is current`,
          );
      },
  };
}
