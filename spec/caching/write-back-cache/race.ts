import type { WriteBackCache } from "../../../katas/caching/write-back-cache/stub.ts";
import { Race } from "../store-backed/race.ts";

/** Adds `flush`, and notes what only shows during the call of a set. */
export class WriteBackRace extends Race<WriteBackCache<unknown>> {
  /** By the value of each set: the cache just before it. */
  readonly before = new Map<unknown, { isCached: boolean; dirty: number }>();
  /** The values that `peek` showed as soon as their set had returned. */
  readonly immediate = new Set<unknown>();

  override set(key: string, value: unknown): Promise<void> {
    const { cache } = this;
    this.before.set(value, { isCached: cache.peek(key) !== undefined, dirty: cache.dirty });
    const done = super.set(key, value);
    if (cache.peek(key) === value) this.immediate.add(value);
    return done;
  }

  flush(): Promise<void> {
    return this.cache.flush();
  }
}
