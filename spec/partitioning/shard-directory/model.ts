/** A directory that scans a list of chunks and trusts its caller. It does not plan. */
import type * as Stub from "../../../katas/partitioning/shard-directory/stub.ts";

interface Entry {
  from: string;
  keys: string[];
  movingTo: string | null;
  /** Every owner so far, with the version at which it took over. */
  owners: readonly Stub.Route[];
}

export class NaiveDirectory {
  version = 1;
  readonly #maxChunkKeys: number;
  readonly #entries: Entry[];

  constructor({ shards, maxChunkKeys }: Stub.ShardDirectoryOptions) {
    this.#maxChunkKeys = maxChunkKeys;
    const owners = [{ shard: shards[0]!, version: 1 }];
    this.#entries = [{ from: "", keys: [], movingTo: null, owners }];
  }

  chunks(): Stub.Chunk[] {
    return this.#entries.map(({ from, keys, movingTo, owners }, i) => {
      const to = this.#entries[i + 1]?.from ?? null;
      return { from, to, shard: owners.at(-1)!.shard, keys: keys.length, movingTo };
    });
  }

  insert(key: string): boolean {
    const entry = this.#at(key);
    if (entry.keys.includes(key)) return false;
    if (entry.keys.push(key) <= this.#maxChunkKeys) return true;
    const keys = entry.keys.sort().splice(Math.floor(entry.keys.length / 2));
    this.#entries.splice(this.#entries.indexOf(entry) + 1, 0, { ...entry, from: keys[0]!, keys });
    return true;
  }

  remove(key: string): boolean {
    const { keys } = this.#at(key);
    return keys.includes(key) && keys.splice(keys.indexOf(key), 1).length > 0;
  }

  locate(key: string): Stub.Route {
    return { shard: this.#at(key).owners.at(-1)!.shard, version: this.version };
  }

  isCurrent(key: string, { shard, version }: Stub.Route): boolean {
    const hasMoved = this.#at(key).owners.some((owner) => owner.version > version);
    return shard === this.locate(key).shard && !hasMoved;
  }

  writeTargets(key: string): string[] {
    return [this.locate(key).shard, this.#at(key).movingTo].filter((it) => it !== null);
  }

  beginMove({ chunk, to }: Stub.Move): void {
    this.#at(chunk).movingTo = to;
  }

  commitMove(chunk: string): void {
    const entry = this.#at(chunk);
    entry.owners = [...entry.owners, { shard: entry.movingTo!, version: (this.version += 1) }];
    entry.movingTo = null;
  }

  abortMove(chunk: string): void {
    this.#at(chunk).movingTo = null;
  }

  addShard(): void {}

  drainShard(): void {}

  #at(key: string): Entry {
    return this.#entries.findLast(({ from }) => from <= key)!;
  }
}
