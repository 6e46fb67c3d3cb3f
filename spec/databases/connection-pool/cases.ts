/** Worked cases of `connection-pool`, for what random inputs do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { play } from "kata/harness/async";
import type * as Stub from "../../../katas/databases/connection-pool/stub.ts";

function optionsOf(max: number): Omit<Stub.PoolOptions<object>, "scheduler"> {
  return { create: async () => ({}), destroy: () => {}, max, acquireTimeoutMs: 10 };
}

export function validationCases({
  ConnectionPool,
}: Pick<typeof Stub, "ConnectionPool">): WorkedCases {
  return {
    "1,000 connections are idle, and only the one that was released first is still valid":
      async () => {
        await play(async ({ scheduler }) => {
          const bad = new Set<object>();
          const pool = new ConnectionPool({
            ...optionsOf(1_000),
            scheduler,
            validate: (it) => !bad.has(it),
          });
          const leases: Stub.Lease<object>[] = [];
          for (const _ of upTo(1_000))
            pool.acquire().then(
              (lease) => leases.push(lease),
              () => {},
            );
          await scheduler.advance(0);
          equal(leases.length, 1_000, "leases");
          for (const lease of leases) lease.release();
          for (const { connection } of leases.slice(1)) bad.add(connection);
          pool.acquire().catch(() => {});
          equal(
            pool.stats(),
            { idle: 0, busy: 1, creating: 0, waiting: 0 },
            "stats() after one more acquire",
          );
        });
      },
  };
}

export function queueCases({ ConnectionPool }: Pick<typeof Stub, "ConnectionPool">): WorkedCases {
  return {
    "1,100 requests wait for one connection that never arrives, and time out together":
      async () => {
        await play(async ({ scheduler }) => {
          const pool = new ConnectionPool<object>({
            ...optionsOf(1),
            scheduler,
            create: () => new Promise(() => {}),
          });
          for (const _ of upTo(1_100)) pool.acquire().catch(() => {});
          equal(pool.stats().waiting, 1_100, "waiting requests before the timeout");
          await scheduler.advance(10);
          equal(pool.stats().waiting, 0, "waiting requests after it");
        });
      },
  };
}
