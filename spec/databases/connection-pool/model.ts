/** A naive pool: two arrays, which it looks through after every change. It never cancels a timer. */
import type * as Stub from "../../../katas/databases/connection-pool/stub.ts";

interface Waiter {
  readonly resolve: (lease: Stub.Lease<unknown>) => void;
  readonly reject: (error: unknown) => void;
  readonly untilMs: number;
}

const TIMEOUT = Object.assign(new Error(), { name: "AcquireTimeoutError" });
const CLOSED = Object.assign(new Error(), { name: "PoolClosedError" });

export class NaivePool {
  readonly #options: Stub.PoolOptions<unknown>;
  readonly #queue: Waiter[] = [];
  #idle: { connection: unknown; diesMs: number; untilMs: number }[] = [];
  #drains: (() => void)[] | undefined;
  #busy = 0;
  #creating = 0;

  constructor(options: Stub.PoolOptions<unknown>) {
    this.#options = options;
  }

  acquire(): Promise<Stub.Lease<unknown>> {
    const { scheduler, acquireTimeoutMs } = this.#options;
    return new Promise((resolve, reject) => {
      this.#queue.push({ resolve, reject, untilMs: scheduler.now() + acquireTimeoutMs });
      scheduler.after(acquireTimeoutMs, () => this.#settle());
      this.#settle();
    });
  }

  stats(): Stub.PoolStats {
    return {
      idle: this.#idle.length,
      busy: this.#busy,
      creating: this.#creating,
      waiting: this.#queue.length,
    };
  }

  drain(): Promise<void> {
    return new Promise((resolve) => {
      (this.#drains ??= []).push(resolve);
      this.#settle();
    });
  }

  #settle(): void {
    const { scheduler, max, validate = () => true } = this.#options;
    const isOver = ({ untilMs }: { untilMs: number }): boolean =>
      this.#drains !== undefined || untilMs <= scheduler.now();
    while (this.#queue[0] && isOver(this.#queue[0]))
      this.#queue.shift()!.reject(this.#drains ? CLOSED : TIMEOUT);
    for (const { connection } of this.#idle.filter(isOver)) this.#destroy(connection);
    this.#idle = this.#idle.filter((it) => !isOver(it));
    while (this.#queue.length > 0 && this.#idle.length > 0) {
      const { connection, diesMs } = this.#idle.pop()!;
      if (quietly(() => validate(connection)))
        this.#queue.shift()!.resolve(this.#lend(connection, diesMs));
      else this.#destroy(connection);
    }
    while (this.#queue.length > this.#creating && this.#busy + this.#creating < max)
      void this.#create();
    if (this.#busy + this.#creating === 0) this.#drains?.forEach((resolve) => resolve());
  }

  async #create(): Promise<void> {
    const { create, scheduler, maxLifetimeMs = Infinity } = this.#options;
    this.#creating += 1;
    try {
      this.#park(await create(), scheduler.now() + maxLifetimeMs);
    } catch (error) {
      this.#queue.shift()?.reject(error);
    }
    this.#creating -= 1;
    this.#settle();
  }

  #lend(connection: unknown, diesMs: number): Stub.Lease<unknown> {
    let isReleased = false;
    this.#busy += 1;
    const release = (broken?: boolean): void => {
      if (isReleased) return;
      isReleased = true;
      this.#busy -= 1;
      this.#park(connection, broken ? 0 : diesMs);
      this.#settle();
    };
    return { connection, release };
  }

  #park(connection: unknown, diesMs: number): void {
    const { scheduler, idleTimeoutMs = Infinity } = this.#options;
    const leftMs = Math.max(0, Math.min(idleTimeoutMs, diesMs - scheduler.now()));
    this.#idle.push({ connection, diesMs, untilMs: scheduler.now() + leftMs });
    if (leftMs < Infinity) scheduler.after(leftMs, () => this.#settle());
  }

  #destroy(connection: unknown): void {
    quietly(() => this.#options.destroy(connection));
  }
}

function quietly<T>(callback: () => T): T | false {
  try {
    return callback();
  } catch {
    return false;
  }
}
