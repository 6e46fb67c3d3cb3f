import type { CallOptions } from "../../api/operation.ts";

/** One task that several callers wait for. It is stopped when the last of them cancels. */
export class SharedRun<Result, Update> {
  readonly #callers = new Set<CallOptions<Update>>();
  readonly #stop = new AbortController();
  readonly #result: Promise<Result>;

  constructor(task: (signal: AbortSignal, tell: (update: Update) => void) => Promise<Result>) {
    const tell = (update: Update): void =>
      this.#callers.forEach(({ onUpdate }) => onUpdate?.(update));
    this.#result = task(this.#stop.signal, tell).finally(() => this.#callers.clear());
  }

  get isUnderWay(): boolean {
    return this.#callers.size > 0;
  }

  join({ signal, onUpdate }: CallOptions<Update>): Promise<Result> {
    const caller = { onUpdate };
    const leave = (): void => {
      if (this.#callers.delete(caller) && !this.isUnderWay) this.#stop.abort();
    };
    this.#callers.add(caller);
    signal?.addEventListener("abort", leave);
    if (signal?.aborted === true) leave();
    return this.#result;
  }
}
