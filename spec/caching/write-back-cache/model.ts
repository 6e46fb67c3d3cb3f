import { NaiveCache } from "../store-backed/naive-cache.ts";

/** Right only if calls never overlap. */
export class NaiveWriteBack extends NaiveCache {
  readonly #dirtyKeys = new Set<string>();

  get dirty(): number {
    return this.#dirtyKeys.size;
  }

  async set(key: string, value: unknown): Promise<void> {
    const mustWait = this.dirty === this.capacity && !this.values.has(key);
    if (mustWait) await this.#save(super.victim());
    this.#dirtyKeys.add(key);
    this.use(key, value);
  }

  async flush(): Promise<void> {
    await Promise.all([...this.#dirtyKeys].map(async (key) => this.#save(key)));
  }

  /** If all others are dirty, this is the key that has just been read. */
  protected override victim(): string {
    return [...this.values.keys()].find((key) => !this.#dirtyKeys.has(key))!;
  }

  async #save(key: string): Promise<void> {
    await this.store.write(key, this.peek(key));
    this.#dirtyKeys.delete(key);
  }
}
