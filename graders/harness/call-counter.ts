/**
 * Counts how a subject uses the objects it is given: comparator calls, store reads, network
 * messages. Counts are exact and the same on every machine, so they can decide a budget where
 * timing cannot.
 */
export class CallCounter {
  readonly #byName = new Map<string, number>();

  /** Everything counted so far. */
  get total(): number {
    let total = 0;
    for (const count of this.#byName.values()) total += count;
    return total;
  }

  /**
   * The count for a method name, or for `call` if a function is watched. 0 if nothing was counted.
   */
  of(name: string): number {
    return this.#byName.get(name) ?? 0;
  }

  /**
   * Counts something other than calls, such as bytes or rows.
   * @throws RangeError when `amount` is negative or not finite.
   */
  add(name: string, amount: number): void {
    if (!Number.isFinite(amount) || amount < 0) throw new RangeError("amount must be 0 or more");
    this.#byName.set(name, this.of(name) + amount);
  }

  /**
   * Wraps a function or object so that each call is counted: a function under `call`, an object's
   * methods under their names (only those in `methods`, if given). Calls that throw count too.
   */
  watch<T extends object>(target: T, methods?: readonly (keyof T & string)[]): T {
    const count = (name: string): void => this.add(name, 1);
    if (typeof target === "function") {
      return new Proxy(target, {
        apply: (call, self, args) => {
          count("call");
          return Reflect.apply(call as unknown as () => unknown, self, args) as unknown;
        },
      });
    }
    const wanted = methods === undefined ? undefined : new Set<string>(methods);
    return new Proxy(target, {
      get: (object, name) => {
        const value: unknown = Reflect.get(object, name, object);
        if (typeof value !== "function" || typeof name === "symbol") return value;
        if (wanted !== undefined && !wanted.has(name)) return value.bind(object) as unknown;
        return (...args: unknown[]) => {
          count(name);
          return Reflect.apply(value as () => unknown, object, args) as unknown;
        };
      },
    });
  }
}
