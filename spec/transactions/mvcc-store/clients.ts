/** The steps of a script. Each client begins a transaction when it needs one. */
import { errorName, stringify, verbatim } from "kata/harness";
import type { MvccStore, Tx } from "../../../katas/transactions/mvcc-store/stub.ts";

export class Clients {
  readonly #store: MvccStore<unknown>;
  readonly #open = new Map<string, Tx<unknown>>();
  readonly #namesKey: boolean;

  constructor(store: MvccStore<unknown>, namesKey = false) {
    this.#store = store;
    this.#namesKey = namesKey;
  }

  begin = (client: string): string => this.#tx(client).status;
  get = (client: string, key: string): unknown => this.#tx(client).get(key);
  has = (client: string, key: string): boolean => this.#tx(client).has(key);
  set = (client: string, key: string, value: unknown): void => this.#tx(client).set(key, value);
  delete = (client: string, key: string): boolean => this.#tx(client).delete(key);
  scan = (client: string, from?: string, to?: string): unknown => this.#tx(client).scan(from, to);
  commit = (client: string): unknown => this.#end(client, "commit");
  rollback = (client: string): unknown => this.#end(client, "rollback");

  setAndCommit(key: string, value: unknown): unknown {
    this.set("other", key, value);
    return this.commit("other");
  }

  deleteAndCommit(key: string): unknown {
    this.delete("other", key);
    return this.commit("other");
  }

  vacuum(): unknown {
    const store = this.#store;
    return { before: store.versionCount(), removed: store.vacuum(), after: store.versionCount() };
  }

  #tx(client: string): Tx<unknown> {
    if (!this.#open.has(client)) this.#open.set(client, this.#store.begin());
    return this.#open.get(client)!;
  }

  #end(client: string, how: "commit" | "rollback"): unknown {
    const tx = this.#tx(client);
    this.#open.delete(client);
    try {
      tx[how]();
      return tx.status;
    } catch (error) {
      if (errorName(error, {}) !== "WriteConflictError") throw error;
      const key = this.#namesKey ? `(${stringify((error as { key: string }).key)})` : "";
      return verbatim(`throws WriteConflictError${key}, and is ${tx.status}`);
    }
  }
}
