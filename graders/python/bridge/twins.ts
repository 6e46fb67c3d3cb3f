import type { Pointer } from "../interpreter/c-api.ts";
import type { Interpreter } from "../interpreter/interpreter.ts";

/** What a host function does with the arguments that Python gives it. */
export type Answer = (args: Pointer[], keywords: Pointer) => Pointer;

/** A JavaScript value that Python can hold, or else a Python object that JavaScript can hold. */
type Twin = { readonly lent: unknown } | { readonly facade: WeakRef<object> };

/**
 * The objects that cross by reference, each paired with its stand-in on the other side. Neither
 * garbage collector can free a cycle through both languages, so all pairs end with the test run.
 */
export class Twins {
  readonly #py: Interpreter;
  readonly #twins = new Map<Pointer, Twin>();
  readonly #lent = new Map<unknown, Pointer>();
  #facades = new WeakMap<object, Pointer>();

  constructor(py: Interpreter) {
    this.#py = py;
  }

  /** With `isReused`, the same value gets the same stand-in next time. */
  lend(value: unknown, standIn: Pointer, isReused = true): Pointer {
    this.#add(standIn, { lent: value });
    if (isReused) this.#lent.set(value, standIn);
    return standIn;
  }

  adopt<Facade extends object>(object: Pointer, facade: Facade): Facade {
    this.#add(object, { facade: new WeakRef(facade) });
    this.#facades.set(facade, object);
    return facade;
  }

  pointerOf(value: unknown): Pointer | undefined {
    return this.#facades.get(value as object) ?? this.#lent.get(value);
  }

  /** In a box, because `undefined` can be thrown. */
  valueOf(object: Pointer): { value: unknown } | undefined {
    const twin = this.#twins.get(object);
    if (twin === undefined) return undefined;
    if ("lent" in twin) return { value: twin.lent };
    const value = twin.facade.deref();
    return value && { value };
  }

  /** Ends a pair that was made with `lend`, or whose facade is gone. */
  forget(object: Pointer): void {
    const twin = this.#twins.get(object);
    if (twin === undefined) return;
    if ("lent" in twin && this.#lent.get(twin.lent) === object) this.#lent.delete(twin.lent);
    this.#twins.delete(object);
    this.#py.drop(object);
  }

  /** Ends the pairs that only this table still holds. Returns whether there were any. */
  sweep(): boolean {
    const { size } = this.#twins;
    for (const [object, twin] of this.#twins) {
      if ("lent" in twin ? this.#py.referenceCount(object) === 1 : !twin.facade.deref())
        this.forget(object);
    }
    return this.#twins.size < size;
  }

  clear(): void {
    const objects = [...this.#twins.keys()];
    // Emptied first, so that a `finally` that runs now can no longer reach the spec.
    this.#twins.clear();
    this.#lent.clear();
    this.#facades = new WeakMap();
    for (const object of objects) this.#py.drop(object);
  }

  #add(object: Pointer, twin: Twin): void {
    if (!this.#twins.has(object)) this.#py.keep(object);
    this.#twins.set(object, twin);
  }
}
