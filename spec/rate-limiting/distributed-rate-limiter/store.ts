/** A counter store with TTLs. The script decides when each call takes effect, and how it ends. */
import { verbatim } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type { CounterStore } from "../../../katas/rate-limiting/distributed-rate-limiter/stub.ts";

export interface StoreCall {
  readonly text: string;
  readonly ttlMs: number | undefined;
  /** Set when it has failed. */
  failed: boolean;
  /** Whether it lowers a counter. */
  readonly isRefund: boolean;
}

/** Gives one node its connection; each call is passed to `record`. */
type Connect = (node: string, record: (call: StoreCall) => void) => CounterStore;

export function openStore(t: Timeline): Connect {
  const counters = new Map<string, { value: number; endMs: number }>();
  const read = (key: string): number | undefined => {
    const counter = counters.get(key);
    return counter && counter.endMs > t.clock.now() ? counter.value : undefined;
  };
  const create = (key: string, value: number, ttlMs: number): void =>
    void counters.set(key, { value, endMs: t.clock.now() + ttlMs });
  const write = (key: string, value: number, ttlMs: number): number => {
    if (read(key) === undefined) create(key, value, ttlMs);
    else counters.get(key)!.value = value;
    return value;
  };

  return (node, record) => {
    const send = <T>(
      text: string,
      effect: () => T,
      ttlMs?: number,
      isRefund = false,
    ): Promise<T> => {
      const call: StoreCall = { text, ttlMs, isRefund, failed: false };
      record(call);
      const port = t.port<[unknown], T>("store", { effect, losesReplies: true });
      return port(verbatim(`${node}: ${text}`)).catch((error: unknown) => {
        call.failed = true;
        throw error;
      });
    };
    return {
      get: (key) => send(`get(${JSON.stringify(key)})`, () => read(key)),
      set: (key, value, ttlMs) =>
        send(`set(${JSON.stringify(key)}, ${value})`, () => create(key, value, ttlMs), ttlMs),
      incrBy(key, amount, ttlMs) {
        const effect = (): number => write(key, (read(key) ?? 0) + amount, ttlMs);
        return send(`incrBy(${JSON.stringify(key)}, ${amount})`, effect, ttlMs, amount < 0);
      },
      compareAndSet(key, expected, next, ttlMs) {
        const effect = (): boolean => {
          if (read(key) !== expected) return false;
          write(key, next, ttlMs);
          return true;
        };
        const text = `compareAndSet(${JSON.stringify(key)}, ${expected}, ${next})`;
        return send(text, effect, ttlMs, next < (expected ?? 0));
      },
    };
  };
}
