/** The steps of a script. They name a chunk by any key in it, and leave out calls that are invalid. */
import { withSteps } from "kata/harness";
import type * as Stub from "../../../katas/partitioning/shard-directory/stub.ts";

/** `active` starts as the directory's shards, and is kept up to date. */
export function operated(directory: Stub.ShardDirectory, active: Set<string>): object {
  const known = new Set(active);
  const chunkOf = (key: string): Stub.Chunk =>
    directory.chunks().findLast(({ from }) => from <= key)!;
  const begin = (key: string, to: string): string | void => {
    const { from: chunk, shard: from, movingTo } = chunkOf(key);
    if (movingTo !== null || to === from || !active.has(to)) return "skipped";
    directory.beginMove({ chunk, from, to });
  };
  const end = (method: "commitMove" | "abortMove", key: string): string | void => {
    const { from, movingTo } = chunkOf(key);
    if (movingTo === null) return "skipped";
    directory[method](from);
  };
  return withSteps(directory, {
    begin,
    commit: (key: string) => end("commitMove", key),
    abort: (key: string) => end("abortMove", key),
    move: (key: string, to: string) => begin(key, to) ?? end("commitMove", key),
    addShard(shard: string): string | void {
      if (active.has(shard)) return "skipped";
      directory.addShard(shard);
      for (const shards of [active, known]) shards.add(shard);
    },
    drainShard(shard: string): string | void {
      if (!known.has(shard)) return "skipped";
      directory.drainShard(shard);
      active.delete(shard);
    },
    currentRoutes: (key: string) =>
      [3, 2, 1, 0]
        .flatMap((age) => [...known].map((shard) => ({ shard, version: directory.version - age })))
        .filter((route) => route.version >= 1 && directory.isCurrent(key, route)),
  });
}

/** Rule 10 accepts any class of error, so this throws each as a plain `Error`. */
export function plainly(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    throw error instanceof Error ? new Error(error.message) : error;
  }
}

export function withPlainErrors(directory: Stub.ShardDirectory): Stub.ShardDirectory {
  const commands = ["beginMove", "commitMove", "abortMove", "addShard", "drainShard"] as const;
  const steps = commands.map((name) => [name, (it: never) => plainly(() => directory[name](it))]);
  return withSteps(directory, Object.fromEntries(steps) as object);
}
