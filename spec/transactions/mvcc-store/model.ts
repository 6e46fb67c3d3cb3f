/** A naive store, which copies all data at `begin`. */
import type { Tx } from "../../../katas/transactions/mvcc-store/stub.ts";

/** Each `set` makes a box, whose identity is that of the version. */
type State = Map<string, { readonly value: unknown }>;

export class NaiveStore {
  readonly #state: State = new Map();
  /** `taken` holds the keys that others have committed since the snapshot. */
  readonly #active = new Set<{ snapshot: State; taken: Set<string> }>();
  #versions = { min: 0, max: 0 };

  begin(): Omit<Tx<unknown>, "status"> {
    const own = { snapshot: new Map(this.#state), taken: new Set<string>() };
    const [view, written] = [new Map(this.#state), new Set<string>()];
    const end = (status: string): void => {
      tx.status = status;
      this.#active.delete(own);
    };
    const tx = {
      status: "active",
      get: (key: string) => view.get(key)?.value,
      has: (key: string) => view.has(key),
      set(key: string, value: unknown) {
        written.add(key);
        view.set(key, { value });
      },
      delete(key: string) {
        written.add(key);
        return view.delete(key);
      },
      scan: (from = "", to?: string) =>
        [...view.keys()]
          .filter((key) => key >= from && (to === undefined || key < to))
          .sort()
          .map((key): [string, unknown] => [key, tx.get(key)]),
      rollback: () => end("aborted"),
      commit: () => {
        const key = [...written].sort().find((it) => own.taken.has(it));
        end(key === undefined ? "committed" : "aborted");
        if (key !== undefined)
          throw Object.assign(new Error(), { name: "WriteConflictError", key });
        for (const it of written) this.#apply(it, view);
      },
    };
    this.#active.add(own);
    return tx;
  }

  /** A range, because rule 5 leaves some markers optional. */
  versionCount(): { min: number; max: number } {
    return { ...this.#versions };
  }

  /** One version is needed for each change between a snapshot and the next. */
  vacuum(): void {
    let [before, count]: [State, number] = [new Map(), 0];
    for (const state of [...Array.from(this.#active, (it) => it.snapshot), this.#state]) {
      const keys = [...new Set([...before.keys(), ...state.keys()])];
      count += keys.filter((key) => before.get(key) !== state.get(key)).length;
      before = state;
    }
    this.#versions = { min: count, max: count };
  }

  #apply(key: string, view: State): void {
    this.#versions.max += 1;
    if (view.has(key) || this.#state.has(key)) this.#versions.min += 1;
    if (view.has(key)) this.#state.set(key, view.get(key)!);
    else this.#state.delete(key);
    for (const { taken } of this.#active) taken.add(key);
  }
}
