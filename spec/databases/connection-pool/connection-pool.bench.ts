/** Budgets of `connection-pool`. */
import { defineBench, drainMicrotasks } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/databases/connection-pool/stub.ts";

type Subject = typeof Stub;
const ignore = (): void => undefined;

export const bench = defineBench<Subject>("connection-pool", {
  growth: [
    {
      id: "queue-grows",
      rule: 14,
      what: "a request that times out, by number of waiters",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: async ({ ConnectionPool }, size) => {
        const scheduler = new VirtualScheduler();
        const pool = new ConnectionPool({
          scheduler,
          create: () => new Promise<object>(ignore),
          destroy: ignore,
          max: 1,
          acquireTimeoutMs: size,
        });
        const ask = async (count: number): Promise<void> => {
          for (let i = 0; i < count; i += 1) {
            pool.acquire().catch(ignore);
            scheduler.advanceSync(1);
          }
          await drainMicrotasks();
        };
        await ask(size);
        return () => ask(20);
      },
    },
  ],
  memory: [
    {
      id: "served-requests",
      rule: 14,
      what: "per request that has been served",
      elements: 20_000,
      // A request that is kept takes over 100 bytes.
      maxBytes: 30,
      fill: async ({ ConnectionPool }) => {
        const pool = new ConnectionPool({
          scheduler: new VirtualScheduler(),
          create: async () => ({}),
          destroy: ignore,
          max: 2,
          acquireTimeoutMs: 1_000,
        });
        const client = async (): Promise<void> => {
          for (let i = 0; i < 4_000; i += 1) (await pool.acquire()).release();
        };
        await Promise.all(Array.from({ length: 5 }, client));
        return pool;
      },
    },
  ],
});
