/** Worked cases for `cache-aside`, at sizes that its scripts do not reach. */
import { drainMicrotasks, equal, holds, stringify, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/caching/cache-aside/stub.ts";

type Subject = Pick<typeof Stub, "CacheAside">;

export function crowdCases({ CacheAside }: Subject): WorkedCases {
  return {
    "1,100 keys miss at once, twice each; they turn stale while 69,000 more are loaded":
      async () => {
        const clock = new VirtualClock();
        let loads = 0;
        const cache = new CacheAside({
          clock,
          load: async () => (loads += 1),
          ttlMs: 100,
          staleMs: 50,
        });
        await Promise.all(Array.from(upTo(2_200), (i) => cache.get(`k${i % 1_100}`)));
        equal(loads, 1_100, "loads for the first keys");
        clock.set(149);
        for (const i of upTo(69_000)) await cache.get(`k${1_100 + i}`);
        equal(
          cache.peek("k0") !== undefined,
          true,
          "peek finds the first key, in its last stale ms",
        );
        clock.set(299);
        equal(cache.peek("k70099"), undefined, "peek of the last key, once all are gone");
      },
    'while 3,300 keys are loaded, "missing" is known not to exist, and "slow" is gone and loading again':
      async () => {
        const [clock, loads] = [new VirtualClock(), { missing: 0, slow: 0 }];
        let finishSlow: ((value: string) => void) | undefined;
        const load = async (key: string): Promise<string | undefined> => {
          if (key === "missing") return void (loads.missing += 1);
          if (key !== "slow" || (loads.slow += 1) !== 2) return "old";
          return new Promise((resolve) => (finishSlow = resolve));
        };
        const cache = new CacheAside({
          clock,
          load,
          ttlMs: 100,
          staleMs: 50,
          negativeTtlMs: 1_000,
        });
        const getBoth = async (): Promise<void> => {
          for (const key of ["missing", "slow"]) cache.get(key).catch(() => {});
          await drainMicrotasks();
        };
        await getBoth();
        clock.set(100);
        await getBoth();
        for (const i of upTo(1_100)) await cache.get(`early${i}`);
        clock.set(150);
        for (const i of upTo(2_200)) await cache.get(`late${i}`);
        await getBoth();
        equal(loads, { missing: 1, slow: 2 }, "loads, after another get of each");
        finishSlow?.("new");
        await drainMicrotasks();
        equal(cache.peek("slow"), "new", 'peek("slow") after its load');
      },
  };
}

export function valueCases({ CacheAside }: Subject): WorkedCases {
  return {
    "a load resolves with an Error or a function, which are values like any other": async () => {
      for (const value of [new Error("stored"), () => 1] as unknown[]) {
        const cache = new CacheAside({
          clock: new VirtualClock(),
          load: async () => value,
          ttlMs: 100,
        });
        const [result] = await Promise.allSettled([cache.get("a")]);
        holds(
          result.status === "fulfilled" && result.value === value,
          'get("a")',
          "resolves with that value",
          stringify(result),
        );
        await drainMicrotasks();
        holds(cache.peek("a") === value, 'peek("a")', "that value", stringify(cache.peek("a")));
      }
    },
    "a load finds a value that looks empty": async () => {
      for (const value of [[], {}, Number.NaN]) {
        const cache = new CacheAside({
          clock: new VirtualClock(),
          load: async () => value,
          ttlMs: 100,
        });
        await cache.get("a");
        await drainMicrotasks();
        equal(cache.peek("a"), value, 'peek("a")');
      }
    },
  };
}

export function errorCases({ CacheAside }: Subject): WorkedCases {
  return {
    "a load rejects with something that is not an Error": async () => {
      for (const reason of ["down", { status: 503 }, undefined] as unknown[]) {
        const load = (): Promise<never> => Promise.reject(reason as Error);
        const cache = new CacheAside({ clock: new VirtualClock(), load, ttlMs: 100 });
        const [result] = await Promise.allSettled([cache.get("a")]);
        holds(
          result.status === "rejected" && result.reason === reason,
          'get("a")',
          `rejects with that very ${stringify(reason)}`,
          stringify(result),
        );
      }
    },
  };
}
