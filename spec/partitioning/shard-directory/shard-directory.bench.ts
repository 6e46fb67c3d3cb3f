/** Budgets of `shard-directory`. */
import { defineBench, inBatches } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/shard-directory/stub.ts";

export const bench = defineBench<typeof Stub>("shard-directory", {
  workloads: [],
  growth: [
    {
      id: "locate-grows",
      rule: 12,
      what: "every call that takes a key, by number of chunks",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.45,
      setup: (subject, chunks) => {
        const directory = filled(subject, chunks, 2);
        const keys = Array.from({ length: 100 }, (_, i) =>
          keyOf((((i * 37) % 100) * chunks) / 100),
        );
        return inBatches(keys, 100, (key) => {
          directory.remove(key);
          directory.insert(key);
          directory.writeTargets(key);
          directory.isCurrent(key, directory.locate(key));
        });
      },
    },
    {
      id: "plan-grows",
      rule: 12,
      what: "planning for 8 shards, by number of chunks on the first",
      sizes: [40, 400, 4_000],
      maxExcess: 0.5,
      setup: (subject, chunks) => {
        const directory = filled(subject, chunks, 8);
        return () => directory.plan();
      },
    },
  ],
});

function filled(
  { ShardDirectory }: typeof Stub,
  chunks: number,
  shards: number,
): Stub.ShardDirectory {
  const directory = new ShardDirectory({
    shards: Array.from({ length: shards }, (_, i) => `s${i}`),
    maxChunkKeys: 2,
  });
  for (let i = 0; i <= chunks; i += 1) directory.insert(keyOf(i));
  return directory;
}

function keyOf(n: number): string {
  return `user-${100_000 + n}`;
}
