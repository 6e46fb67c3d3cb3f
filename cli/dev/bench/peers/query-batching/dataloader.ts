import Peer from "dataloader";
import type * as Stub from "../../../../../katas/databases/query-batching/stub.ts";
import type { Contest } from "../contest.ts";

export const note = "delays cached loads until the next batch, so that their callers stay in step";

interface Loader {
  load(key: number): Promise<number>;
}

const KEYS = Array.from({ length: 1_000 }, (_, i) => i);
const batch = async (keys: readonly number[]) => keys;
/** What dataloader waits for. Every batch here is full before then. */
const scheduler: Stub.Scheduler = {
  after(_, callback) {
    let isOn = true;
    process.nextTick(() => isOn && callback());
    return () => void (isOn = false);
  },
};
const loadAll = (loader: Loader) => Promise.all(KEYS.map((key) => loader.load(key)));
const cold = (create: () => Loader) => () => loadAll(create());
const hot = (create: () => Loader) => loadAll.bind(undefined, create());

export const contests: Contest<typeof Stub>[] = Object.entries({ cold, hot }).map(([id, run]) => ({
  id,
  what: "1,000 loads in batches of 100",
  reference: ({ BatchLoader }) => run(() => new BatchLoader({ scheduler, batch })),
  peer: () => run(() => new Peer(batch, { maxBatchSize: 100 })),
}));
