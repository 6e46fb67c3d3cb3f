/** A cache on a store whose calls take effect, and later settle, only when the script says so. */
import {
  asyncSystem,
  type AsyncSystem,
  type Moment,
  type PortCall,
  type Request,
  type Timeline,
} from "kata/harness/async";
import { initialValueOf, type Cache, type CacheClass, type Setup } from "./cache.ts";

/** The steps are called on this, and referees look at it. Each set must have a value of its own. */
export class Race<C extends Cache = Cache> {
  readonly cache: C;
  /** The keys that calls have used so far. */
  readonly keys = new Set<string>();
  readonly #histories = new Map<string, unknown[]>();
  readonly #versions = new Map<unknown, number>();

  constructor(Cache: CacheClass<C>, setup: Setup, t: Timeline) {
    const read = (key: string): unknown => this.stored(key);
    const write = (key: string, value: unknown): void =>
      void this.#histories.set(key, [...this.history(key), value]);
    this.cache = new Cache({
      ...setup,
      store: { read: t.port("read", { effect: read }), write: t.port("write", { effect: write }) },
    });
  }

  get(key: string): Promise<unknown> {
    this.keys.add(key);
    return this.cache.get(key);
  }

  set(key: string, value: unknown): Promise<void> {
    this.keys.add(key);
    this.#versions.set(value, this.#versions.size + 1);
    return this.cache.set(key, value);
  }

  /** Every value that the store has held for a key, oldest first. */
  history(key: string): readonly unknown[] {
    return this.#histories.get(key) ?? [initialValueOf(key)];
  }

  stored(key: string): unknown {
    return this.history(key).at(-1);
  }

  /** Whether one value was set before another. Initial values are the oldest. */
  isOlder(value: unknown, other: unknown): boolean {
    return (this.#versions.get(value) ?? 0) < (this.#versions.get(other) ?? 0);
  }
}

export function racing(Cache: CacheClass): AsyncSystem<{ Cache: CacheClass }, Setup, Race> {
  return asyncSystem({ Cache }, (it, setup: Setup, t) => new Race(it.Cache, setup, t));
}

export function keyOf({ args }: Request | PortCall): string {
  return args[0] as string;
}

/** What a set or a write carries. */
export function valueOf({ args }: Request | PortCall): unknown {
  return args[1];
}

export function setsOf({ requests }: Moment, key: string): Request[] {
  return requests.filter((request) => request.method === "set" && keyOf(request) === key);
}

export function writesOf(calls: readonly PortCall[], key: string): PortCall[] {
  return calls.filter((call) => call.port === "write" && keyOf(call) === key);
}

/** Whether a request was running at any time in the last step. */
export function wasRunning(request: Request, { settled }: Moment): boolean {
  return request.state === "pending" || settled.includes(request);
}
