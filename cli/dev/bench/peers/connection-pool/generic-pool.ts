import peer from "generic-pool";
import type * as Stub from "../../../../../katas/databases/connection-pool/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "both sides time requests out with real timers";

const MAX = 10;
const factory = { create: async () => ({}), destroy: async () => undefined };
const scheduler: Stub.Scheduler = {
  now: Date.now,
  after(delayMs, callback) {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  },
};

export const contests: Contest<typeof Stub>[] = [1, 100].map((clients) => {
  const all = (turn: () => Promise<void>) => () =>
    Promise.all(
      Array.from({ length: clients }, async () => {
        for (let i = 0; i < 500 / clients; i += 1) await turn();
      }),
    );
  return {
    id: `clients-${clients}`,
    what: `500 leases of ${MAX} connections`,
    reference: ({ ConnectionPool }) => {
      const pool = new ConnectionPool({
        ...factory,
        scheduler,
        max: MAX,
        acquireTimeoutMs: 30_000,
      });
      return all(async () => (await pool.acquire()).release());
    },
    peer: () => {
      const pool = peer.createPool(factory, { max: MAX, acquireTimeoutMillis: 30_000 });
      return all(async () => void pool.release(await pool.acquire()));
    },
  };
});
