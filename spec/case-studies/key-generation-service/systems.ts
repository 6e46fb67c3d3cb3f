/** Opens services on a store, and a client on a service, whose calls end when the timeline says so. */
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/case-studies/key-generation-service/stub.ts";

export type ServiceSetup = Omit<Stub.KeyServiceOptions, "store">;
export interface ClientSetup extends Pick<Stub.KeyClientOptions, "batchSize" | "lowWater"> {
  /** Every second range is this much smaller than requested. */
  readonly short: number;
}

export const CUT_OFF = "nothing: its service has crashed";
const never = (): Promise<never> => new Promise(() => undefined);

/** A service starts when it is first called, and again after a crash. */
export function openServices(
  { KeyService }: Pick<typeof Stub, "KeyService">,
  { keyLength }: ServiceSetup,
  t: Timeline,
): object {
  const values = new Map<string, string>();
  const read = (_by: string, key: string): string | null => values.get(key) ?? null;
  const write = (by: string, key: string, expected: string | null, next: string): boolean =>
    read(by, key) === expected && values.set(key, next).has(key);
  const get = t.port<Parameters<typeof read>, string | null>("get", { effect: read });
  const set = t.port<Parameters<typeof write>, boolean>("compareAndSet", {
    effect: write,
    losesReplies: true,
  });

  const alive = new Map<string, { service: Stub.KeyService; cutOffs: (() => void)[] }>();
  const crashed = new Set<object>();
  function boot(name: string): void {
    const cutOffs: (() => void)[] = [];
    // A call that was sent may still take effect, but a crashed service never hears of it.
    const send = async <T>(start: () => Promise<T>): Promise<T> => {
      if (crashed.has(cutOffs)) return never();
      const answer = start();
      await Promise.allSettled([answer]);
      return crashed.has(cutOffs) ? never() : answer;
    };
    const store: Stub.DurableStore = {
      get: (key) => send(() => get(name, key)),
      compareAndSet: (...args) => send(() => set(name, ...args)),
    };
    alive.set(name, { service: new KeyService({ store, keyLength }), cutOffs });
  }

  return {
    allocate(name: string, count: number): Promise<unknown> {
      if (!alive.has(name)) boot(name);
      const { service, cutOffs } = alive.get(name)!;
      return new Promise((resolve, reject) => {
        cutOffs.push(() => resolve(CUT_OFF));
        service
          .allocate(count)
          .then((it) => resolve({ first: it?.first, count: it?.count }), reject);
      });
    },
    crash(name: string): unknown {
      const cutOffs = alive.get(name)?.cutOffs;
      if (cutOffs === undefined) return t.skip;
      alive.delete(name);
      crashed.add(cutOffs);
      return cutOffs.forEach((cutOff) => cutOff());
    },
  };
}

/** Added to a running total, so ranges are disjoint but neither adjacent nor ascending. */
const FIRSTS = [0n, 2n ** 32n, 10_000_000n, 62n ** 10n - 10n ** 9n];

export function openClient(
  { KeyClient }: Pick<typeof Stub, "KeyClient">,
  { batchSize, lowWater, short }: ClientSetup,
  t: Timeline,
): object {
  let [ranges, total] = [0, 0n];
  const effect = (wanted: number): Stub.KeyRange => {
    const count = Math.max(1, wanted - (ranges % 2) * short);
    const first = FIRSTS[ranges++ % FIRSTS.length]! + total;
    total += BigInt(count);
    return { first, count };
  };
  const service = { allocate: t.port<[number], Stub.KeyRange>("allocate", { effect }) };
  const client = new KeyClient({ service, batchSize, lowWater, format: (value) => `k${value}` });
  t.watch("buffered", () => client.buffered);
  return client;
}
