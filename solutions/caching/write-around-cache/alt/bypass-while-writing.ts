/**
 * @design No get waits for a write. While a key is being written, its gets go straight to the store, and are
 * neither shared nor cached. Otherwise a version tells whether a read is still current.
 */
import type { WriteAroundOptions } from "../../../../katas/caching/write-around-cache/stub.ts";

/** Exists while a key has running calls. */
interface Activity<V> {
  users: number;
  writers: number;
  version: number;
  lastWrite?: Promise<unknown>;
  read?: Promise<V | undefined> | undefined;
}

export class WriteAroundCache<V> {
  readonly #options: WriteAroundOptions<V>;
  readonly #values = new Map<string, V>();
  readonly #active = new Map<string, Activity<V>>();

  constructor(options: WriteAroundOptions<V>) {
    if (!(options.capacity >= 1 && options.capacity % 1 === 0)) throw new RangeError("capacity");
    this.#options = { ...options };
  }

  get size(): number {
    return this.#values.size;
  }

  get(key: string): Promise<V | undefined> {
    if (this.#values.has(key)) return Promise.resolve(this.#put(key, this.#values.get(key)!));
    return this.#during(key, (activity) => {
      if (activity.writers > 0) return this.#options.store.read(key);
      return (activity.read ??= this.#fill(key, activity));
    });
  }

  set(key: string, value: V): Promise<void> {
    if (value === undefined) throw new TypeError("value");
    return this.#during(key, async (activity) => {
      this.#values.delete(key);
      activity.read = undefined;
      activity.version += 1;
      activity.writers += 1;
      const write = (): Promise<void> => this.#options.store.write(key, value);
      activity.lastWrite = activity.lastWrite?.then(write, write) ?? write();
      try {
        await activity.lastWrite;
      } finally {
        activity.writers -= 1;
      }
    });
  }

  peek(key: string): V | undefined {
    return this.#values.get(key);
  }

  async #during<T>(key: string, task: (activity: Activity<V>) => Promise<T>): Promise<T> {
    const activity = this.#active.get(key) ?? { users: 0, writers: 0, version: 0 };
    this.#active.set(key, activity);
    activity.users += 1;
    try {
      return await task(activity);
    } finally {
      if (--activity.users === 0) this.#active.delete(key);
    }
  }

  async #fill(key: string, activity: Activity<V>): Promise<V | undefined> {
    const { version } = activity;
    try {
      const value = await this.#options.store.read(key);
      return value !== undefined && version === activity.version ? this.#put(key, value) : value;
    } finally {
      if (version === activity.version) activity.read = undefined;
    }
  }

  #put(key: string, value: V): V {
    if (!this.#values.delete(key) && this.size === this.#options.capacity) {
      const [oldest] = this.#values.keys();
      this.#values.delete(oldest!);
    }
    this.#values.set(key, value);
    return value;
  }
}
