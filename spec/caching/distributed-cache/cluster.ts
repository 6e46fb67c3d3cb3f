/** A client with its servers. The statement explains the steps under "Examples". */
import { stringify, verbatim, withSteps } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/caching/distributed-cache/stub.ts";
import type { Setup } from "./inputs.ts";
import { hash, IDLE } from "./placement.ts";

export type Build = (options: Stub.DistributedCacheOptions) => Stub.DistributedCache;

export function openCluster({ build }: { build: Build }, setup: Setup, t: Timeline): object {
  const { servers, replicas, tombstoneMs, isSlow, dropsExpired } = setup;
  const cache = build({ clock: t.clock, hash, replicas, tombstoneMs });
  const stored = new Map<string, Map<string, Stub.Entry>>();
  const members = new Set<string>();
  const tell = entryTeller();
  const outage = new Error("the server did not answer");
  let [down, mute]: [string[], string[]] = [[], []];

  const send = async <T>(
    port: string,
    args: [string, ...unknown[]],
    effect: () => T,
  ): Promise<T> => {
    if (isSlow) return t.port<unknown[], T>(port, { effect, losesReplies: true })(...args);
    const answer = down.includes(args[0]) ? undefined : effect();
    if ([...down, ...mute].includes(args[0])) throw outage;
    return answer as T;
  };
  const addServer = (id: string): boolean => {
    if (members.has(id)) return cache.addServer(id, IDLE);
    const entries = stored.get(id) ?? new Map<string, Stub.Entry>();
    stored.set(id, entries);
    members.add(id);
    return cache.addServer(id, {
      get: (key) =>
        send("read", [id, key], () => {
          const entry = entries.get(key);
          return entry && !(dropsExpired && entry.expiresAt <= t.clock.now())
            ? { ...entry }
            : undefined;
        }),
      set: (key, { ...entry }) =>
        send(
          "write",
          [id, key, isSlow && verbatim(tell(key, entry))],
          () => void entries.set(key, entry),
        ),
    });
  };
  for (let i = 1; i <= servers; i += 1) addServer(`n${i}`);
  return withSteps(cache, {
    addServer,
    removeServer: (id: string) => members.delete(id) && cache.removeServer(id),
    outage: (downIds: string[], muteIds: string[] = []) => void ([down, mute] = [downIds, muteIds]),
    wipe: (id: string) => stored.get(id)?.clear(),
  });
}

/** The numbers are free, so a version is told by its place among those of its key. */
function entryTeller(): (key: string, entry: Stub.Entry) => string {
  const versions = new Map<string, number[]>();
  return (key, { value, version, expiresAt }) => {
    const known = versions.get(key) ?? [];
    if (version > (known.at(-1) ?? -Infinity)) versions.set(key, [...known, version]);
    const place = (versions.get(key) ?? []).indexOf(version) + 1;
    return `${stringify(value)} as version ${place > 0 ? `#${place}` : "out of order"} until ${expiresAt} ms`;
  };
}
