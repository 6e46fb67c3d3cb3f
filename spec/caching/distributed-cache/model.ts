/** A naive client. Placement is free, so it takes the owners from a client of the subject's. */
import { withSteps } from "kata/harness";
import type * as Stub from "../../../katas/caching/distributed-cache/stub.ts";

export function naiveCache(
  placement: Stub.DistributedCache,
  { clock, tombstoneMs }: Stub.DistributedCacheOptions,
): Stub.DistributedCache {
  const servers = new Map<string, Stub.CacheServer>();
  const turns = new Map<string, Promise<unknown>>();
  let version = 0;

  const inTurn = <T>(key: string, act: (owners: Stub.CacheServer[]) => Promise<T>): Promise<T> => {
    const start = (): Promise<T> => act(placement.ownersOf(key).map((id) => servers.get(id)!));
    const result = (turns.get(key) ?? Promise.resolve()).then(start, start);
    turns.set(key, result);
    return result;
  };
  const set = (key: string, value: string | null, ttlMs: number): Promise<void> =>
    inTurn(key, async (owners) => {
      const entry = { value, version: (version += 1), expiresAt: clock.now() + ttlMs };
      const results = await Promise.allSettled(owners.map((it) => it.set(key, entry)));
      if (results.some(({ status }) => status === "fulfilled")) return;
      throw Object.assign(new Error(), { name: "CacheUnavailableError" });
    });
  const get = (key: string): Promise<string | undefined> =>
    inTurn(key, async (owners) => {
      const answers = await Promise.all(owners.map((it) => it.get(key).catch(() => null)));
      const [best] = answers.flatMap((it) => it ?? []).sort((a, b) => b.version - a.version);
      if (best === undefined || clock.now() >= best.expiresAt) return undefined;
      const behind = owners.filter(
        (_, i) => answers[i] !== null && answers[i]?.version !== best.version,
      );
      await Promise.allSettled(behind.map((it) => it.set(key, best)));
      return best.value ?? undefined;
    });
  const addServer = (id: string, server: Stub.CacheServer): boolean => {
    const isNew = placement.addServer(id, server);
    if (isNew) servers.set(id, server);
    return isNew;
  };
  return withSteps(placement, {
    addServer,
    set,
    get,
    delete: (key: string) => set(key, null, tombstoneMs),
  });
}
