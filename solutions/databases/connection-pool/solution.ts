import type {
  Lease,
  PoolOptions,
  PoolStats,
} from "../../../katas/databases/connection-pool/stub.ts";

export class AcquireTimeoutError extends Error {
  override name = "AcquireTimeoutError";
}

export class PoolClosedError extends Error {
  override name = "PoolClosedError";
}

interface Pooled<C> {
  readonly connection: C;
  readonly expiresAtMs: number;
  /** Cancels the timer that runs while it is idle. */
  cancel?: () => void;
}

interface Waiter<C> {
  readonly resolve: (lease: Lease<C>) => void;
  readonly reject: (reason: unknown) => void;
  readonly cancel: () => void;
  next?: Waiter<C>;
}

/*
 * Idea: every connection that becomes available goes through #offer, which hands it straight to the
 * oldest waiter. After a new waiter, a release or a finished create, #rebalance starts the creates that
 * are due. All requests have the same timeout, so waiters only ever leave from the front of the queue.
 *
 * Cost: O(1) per call; O(max) when an idle connection expires.
 * Invariant: idle + busy + creating <= max, and nobody waits while a connection is idle.
 */
export class ConnectionPool<C> {
  readonly #options: Required<PoolOptions<C>>;
  readonly #idle: Pooled<C>[] = [];
  #busy = 0;
  #creating = 0;
  #waiting = 0;
  #first: Waiter<C> | undefined;
  #last: Waiter<C> | undefined;
  #drained: Promise<void> | undefined;
  #onEmpty: (() => void) | undefined;

  constructor(options: PoolOptions<C>) {
    const { validate = () => true, idleTimeoutMs = Infinity, maxLifetimeMs = Infinity } = options;
    requireInteger("max", options.max, 1_000);
    requireInteger("acquireTimeoutMs", options.acquireTimeoutMs);
    if (idleTimeoutMs !== Infinity) requireInteger("idleTimeoutMs", idleTimeoutMs);
    if (maxLifetimeMs !== Infinity) requireInteger("maxLifetimeMs", maxLifetimeMs);
    this.#options = { ...options, validate, idleTimeoutMs, maxLifetimeMs };
  }

  acquire(): Promise<Lease<C>> {
    if (this.#drained) return Promise.reject(new PoolClosedError("the pool is closed"));
    for (let pooled = this.#idle.pop(); pooled; pooled = this.#idle.pop()) {
      pooled.cancel?.();
      if (this.#isValid(pooled)) return Promise.resolve(this.#lend(pooled));
      this.#destroy(pooled);
    }
    return new Promise((resolve, reject) => {
      const cancel = this.#options.scheduler.after(this.#options.acquireTimeoutMs, () => {
        this.#dequeue()!.reject(new AcquireTimeoutError("no connection became available"));
      });
      this.#enqueue({ resolve, reject, cancel });
      this.#rebalance();
    });
  }

  stats(): PoolStats {
    return {
      idle: this.#idle.length,
      busy: this.#busy,
      creating: this.#creating,
      waiting: this.#waiting,
    };
  }

  drain(): Promise<void> {
    this.#drained ??= new Promise((resolve) => (this.#onEmpty = resolve));
    while (this.#first) this.#dequeue()!.reject(new PoolClosedError("the pool is closed"));
    for (const pooled of this.#idle.splice(0)) this.#destroy(pooled);
    this.#rebalance();
    return this.#drained;
  }

  #rebalance(): void {
    while (this.#waiting > this.#creating && this.#busy + this.#creating < this.#options.max) {
      this.#creating += 1;
      void this.#create();
    }
    if (this.#busy + this.#creating === 0) this.#onEmpty?.();
  }

  async #create(): Promise<void> {
    const { create, scheduler, maxLifetimeMs } = this.#options;
    try {
      const connection = await create();
      this.#creating -= 1;
      this.#offer({ connection, expiresAtMs: scheduler.now() + maxLifetimeMs });
    } catch (error) {
      this.#creating -= 1;
      this.#dequeue()?.reject(error);
    }
    this.#rebalance();
  }

  #offer(pooled: Pooled<C>): void {
    const { scheduler, idleTimeoutMs } = this.#options;
    const leftMs = Math.min(idleTimeoutMs, pooled.expiresAtMs - scheduler.now());
    if (this.#drained || leftMs <= 0) return this.#destroy(pooled);
    const waiter = this.#dequeue();
    if (waiter) return waiter.resolve(this.#lend(pooled));
    this.#idle.push(pooled);
    if (leftMs === Infinity) return;
    pooled.cancel = scheduler.after(leftMs, () => {
      this.#idle.splice(this.#idle.indexOf(pooled), 1);
      this.#destroy(pooled);
    });
  }

  #lend(pooled: Pooled<C>): Lease<C> {
    this.#busy += 1;
    let isReleased = false;
    return {
      connection: pooled.connection,
      release: (broken) => {
        if (isReleased) return;
        isReleased = true;
        this.#busy -= 1;
        if (broken) this.#destroy(pooled);
        else this.#offer(pooled);
        this.#rebalance();
      },
    };
  }

  #isValid({ connection }: Pooled<C>): boolean {
    try {
      return this.#options.validate(connection);
    } catch {
      return false;
    }
  }

  #destroy(pooled: Pooled<C>): void {
    pooled.cancel?.();
    try {
      this.#options.destroy(pooled.connection);
    } catch {
      // The slot is free either way.
    }
  }

  #enqueue(waiter: Waiter<C>): void {
    if (this.#first) this.#last!.next = waiter;
    else this.#first = waiter;
    this.#last = waiter;
    this.#waiting += 1;
  }

  #dequeue(): Waiter<C> | undefined {
    const waiter = this.#first;
    if (waiter === undefined) return undefined;
    this.#first = waiter.next;
    this.#waiting -= 1;
    waiter.cancel();
    return waiter;
  }
}

function requireInteger(name: string, value: number, max = Infinity): void {
  if (Number.isInteger(value) && value >= 1 && value <= max) return;
  throw new RangeError(`${name} must be an integer from 1 to ${max}, got ${value}`);
}
