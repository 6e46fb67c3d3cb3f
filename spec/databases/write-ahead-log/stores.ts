/** The store as scripts call it, and the maps that it is compared with. */
import { type DurableStore, FaultyDisk, type System, system, type Verbatim } from "kata/harness";
import type * as Stub from "../../../katas/databases/write-ahead-log/stub.ts";

type Subject = typeof Stub;

/** Begins a transaction when it is first used, and again after it ends. */
export class Client {
  readonly store: Stub.WalStore;
  readonly open = new Map<Verbatim, Stub.Tx>();

  constructor({ WalStore }: Subject, disk: FaultyDisk) {
    this.store = new WalStore(disk.file("log"));
  }

  get = (key: string): string | undefined => this.store.get(key);
  keys = (): string[] => this.store.keys();
  getIn = (id: Verbatim, key: string): string | undefined => this.#tx(id).get(key);
  commit = (id: Verbatim): void => this.#end(id, "commit");
  rollback = (id: Verbatim): void => this.#end(id, "rollback");

  set(id: Verbatim, key: string, value: string): void {
    this.#tx(id).set(key, value);
  }

  delete(id: Verbatim, key: string): void {
    this.#tx(id).delete(key);
  }

  #tx(id: Verbatim): Stub.Tx {
    if (!this.open.has(id)) this.open.set(id, this.store.begin());
    return this.open.get(id)!;
  }

  #end(id: Verbatim, how: "commit" | "rollback"): void {
    this.#tx(id)[how]();
    this.open.delete(id);
  }
}

export class Model {
  readonly #committed = new Map<string, string>();
  readonly #open = new Map<Verbatim, Map<string, string | undefined>>();

  get = (key: string): string | undefined => this.#committed.get(key);
  keys = (): string[] => [...this.#committed.keys()].sort();
  delete = (id: Verbatim, key: string): void => this.set(id, key, undefined);
  rollback = (id: Verbatim): void => void this.#open.delete(id);
  reopen = (): void => this.#open.clear();

  getIn(id: Verbatim, key: string): string | undefined {
    const writes = this.#open.get(id);
    return (writes?.has(key) ? writes : this.#committed).get(key);
  }

  set(id: Verbatim, key: string, value: string | undefined): void {
    this.#open.set(id, (this.#open.get(id) ?? new Map()).set(key, value));
  }

  commit(id: Verbatim): void {
    for (const [key, value] of this.#open.get(id) ?? []) {
      if (value === undefined) this.#committed.delete(key);
      else this.#committed.set(key, value);
    }
    this.#open.delete(id);
  }
}

export function scripted(
  subject: Subject,
  newDisk = () => new FaultyDisk(),
): System<Subject, object> {
  return system(subject, (exports) => {
    const disk = newDisk();
    return () => new Client(exports, disk);
  });
}

export function durable(subject: Subject): DurableStore<Client, Model> {
  return {
    open: (disk) => new Client(subject, disk),
    model: () => new Model(),
    contents: (store) => Object.fromEntries(store.keys().map((key) => [key, store.get(key)])),
  };
}
