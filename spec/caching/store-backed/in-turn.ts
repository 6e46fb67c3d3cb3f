/** Calls that never overlap, because the store answers at once. Here the rules leave little choice. */
import { arg, withSteps } from "kata/harness";
import { asyncSystem, type AsyncSystem, type Timeline } from "kata/harness/async";
import { initialValueOf, type CacheClass, type Setup, type Store } from "./cache.ts";

export const key = arg.key();
export const value = arg.value([1, 2, 3], [0, "", false, null]);
/** The largest is past 256, and still overflows in the sweep. */
export const capacity = arg.integer(1, 260, [1, 2, 3]);

interface Options {
  /** Default: `size`. */
  readonly getters?: readonly string[];
  /** Set it if a failed set may either keep or drop a cached value. Writes of cached keys then succeed. */
  readonly failureMayEvict?: boolean;
}

/**
 * Store calls, the getters and the usual keys are compared after every step. The faults are
 * `failNextRead(key)` and `failNextWrite(key)`.
 */
export function inTurn(
  Cache: CacheClass,
  { getters = ["size"], failureMayEvict = false }: Options = {},
): AsyncSystem<{ Cache: CacheClass }, Setup, object> {
  const open = (it: { Cache: CacheClass }, setup: Setup, t: Timeline): object => {
    const failing = { read: new Set<string>(), write: new Set<string>() };
    const cache = new it.Cache({ ...setup, store: instantStore(failing, t) });
    for (const name of key.usual) t.watch(`peek("${name}")`, () => cache.peek(name));
    for (const name of getters) t.watch(name, () => Reflect.get(cache, name));
    return withSteps(cache, {
      set: (name: string, newValue: unknown) => {
        if (failureMayEvict && cache.peek(name) !== undefined) failing.write.delete(name);
        return cache.set(name, newValue);
      },
      failNextRead: (name: string) => void failing.read.add(name),
      failNextWrite: (name: string) => void failing.write.add(name),
    });
  };
  return asyncSystem({ Cache }, open, { ignores: ["set", "flush"] });
}

/** @param failing the keys whose next read or write fails */
function instantStore(failing: Record<keyof Store, Set<string>>, t: Timeline): Store {
  const written = new Map<string, unknown>();
  const receive = (method: keyof Store, ...args: [string, unknown?]): void => {
    const fails = failing[method].delete(args[0]);
    t.log(`${method}(${JSON.stringify(args).slice(1, -1)})${fails ? " fails" : ""}`);
    if (fails) throw new Error("the store is down");
  };
  return {
    async read(name) {
      receive("read", name);
      return written.has(name) ? written.get(name) : initialValueOf(name);
    },
    async write(...entry) {
      receive("write", ...entry);
      written.set(...entry);
    },
  };
}
