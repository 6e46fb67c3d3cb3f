import type {
  Clock,
  CounterStore,
  Decision,
  DistributedLimiterOptions,
} from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";

/*
 * Idea: increment first, check afterward. The store adds the cost and returns the new sum in one
 * atomic step, so no two nodes can claim the same capacity. A request that went over the limit
 * refunds its cost to the same counter before it answers.
 *
 * Cost: one store call for an allowed request, two for a denied one; no per-key state in the node.
 * Invariant: until its window ends, a counter is at least the cost allowed in that window, apart from
 * requests that were let through because the store failed. After the window, the counter may have
 * expired and restarted, so a late answer is never trusted.
 */
export class DistributedRateLimiter {
  readonly #store: CounterStore;
  readonly #clock: Clock;
  readonly #limit: number;
  readonly #windowMs: number;
  readonly #onStoreError: "allow" | "deny";

  constructor({ store, clock, limit, windowMs, onStoreError }: DistributedLimiterOptions) {
    requireInteger("limit", limit, 0, 1_000_000);
    requireInteger("windowMs", windowMs, 1, 1_000_000_000);
    this.#store = store;
    this.#clock = clock;
    this.#limit = limit;
    this.#windowMs = windowMs;
    this.#onStoreError = onStoreError;
  }

  async tryAcquire(key: string, cost = 1): Promise<Decision> {
    requireInteger("cost", cost, 1, Number.MAX_SAFE_INTEGER);
    const nowMs = this.#clock.now();
    const window = Math.floor(nowMs / this.#windowMs);
    const endMs = (window + 1) * this.#windowMs;
    if (cost > this.#limit) return denied(0, Infinity);
    const counter = `${window}:${key}`;
    let sum: number;
    try {
      sum = await this.#store.incrBy(counter, cost, this.#windowMs);
    } catch {
      return this.#withoutStore();
    }
    if (sum <= this.#limit && this.#clock.now() < endMs) {
      return { allowed: true, remaining: this.#limit - sum, retryAfterMs: 0, degraded: false };
    }
    await this.#refund(counter, cost);
    const left = this.#limit - (sum - cost);
    return denied(Math.min(Math.max(left, 0), this.#limit), endMs - nowMs);
  }

  async #refund(counter: string, cost: number): Promise<void> {
    try {
      await this.#store.incrBy(counter, -cost, this.#windowMs);
    } catch {
      // The limit still holds; at worst this capacity is lost until the window ends.
    }
  }

  #withoutStore(): Decision {
    const allowed = this.#onStoreError === "allow";
    return { allowed, remaining: 0, retryAfterMs: allowed ? 0 : 1_000, degraded: true };
  }
}

function denied(remaining: number, retryAfterMs: number): Decision {
  return { allowed: false, remaining, retryAfterMs, degraded: false };
}

function requireInteger(name: string, value: number, min: number, max: number): void {
  if (Number.isInteger(value) && value >= min && value <= max) return;
  throw new RangeError(`${name} must be an integer from ${min} to ${max}, got ${value}`);
}
