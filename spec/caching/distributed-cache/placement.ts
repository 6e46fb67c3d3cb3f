/** The laws of `ownersOf`, which hold for any scheme that the rules allow. */
import fc from "fast-check";
import { awkward, equal, fail, inSwarm, plainKeys, stringify } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/caching/distributed-cache/stub.ts";

interface Membership {
  readonly ids: readonly string[];
  readonly replicas: number;
  readonly hash: keyof typeof HASHES;
}

export const hash = (text: string): number => hash32(text, 0);
const HASHES = {
  good: hash,
  "0 or the largest": (text: string) => (hash(text) % 2) * (2 ** 32 - 1),
  "only 4 values": (text: string) => hash(text) % 4,
};
const KEYS = Array.from({ length: 13 }, (_, i) => `key-${i}`);
export const IDLE: Stub.CacheServer = { get: async () => undefined, set: async () => {} };

export const memberships: fc.Arbitrary<Membership> = fc.record(
  {
    ids: inSwarm<readonly string[]>(
      fc.uniqueArray(plainKeys(), { minLength: 1, maxLength: 6 }),
      awkward.similarKeys(),
    ),
    replicas: fc.integer({ min: 1, max: 4 }),
    hash: fc.constantFrom("good", "0 or the largest", "only 4 values"),
  },
  { noNullPrototype: true },
);

/** More owners than usual, whose IDs look alike and whose hashes tie. */
export const lookalikes: fc.Arbitrary<Membership> = fc.constant<Membership>({
  ids: ["a", "A", "b", "B", "1", "01", "11", "e", "é"],
  replicas: 8,
  hash: "0 or the largest",
});

export function withServers(
  { DistributedCache }: typeof Stub,
  membership: Membership,
): Stub.DistributedCache {
  const { ids, replicas } = membership;
  const clock = { now: () => 0 };
  const cache = new DistributedCache({
    clock,
    hash: HASHES[membership.hash],
    replicas,
    tombstoneMs: 1,
  });
  for (const id of ids) cache.addServer(id, IDLE);
  return cache;
}

export function judgePlacement(subject: typeof Stub, membership: Membership): void {
  const { ids, replicas } = membership;
  const cache = withServers(subject, { ...membership, ids: [] });
  const place = (on = cache): string[][] => KEYS.map((key) => [...on.ownersOf(key)]);
  const what = (k: number, when: string): string => `ownersOf("${KEYS[k]}") ${when}`;
  const same = (actual: string[][], expected: string[][], when: string): void =>
    actual.forEach((owners, k) => equal(owners, expected[k], what(k, when)));

  const history = [place()];
  same(
    history[0]!,
    KEYS.map(() => []),
    "without servers",
  );
  for (const [i, id] of ids.entries()) {
    const when = `after addServer(${stringify(id)})`;
    equal(cache.addServer(id, IDLE), true, `addServer(${stringify(id)})`);
    equal(cache.addServer(id, IDLE), false, `a second addServer(${stringify(id)})`);
    history.push(place());
    for (const [k, owners] of history[i + 1]!.entries()) {
      const count = Math.min(replicas, i + 1);
      const isFull = owners.length === count && new Set(owners).size === count;
      if (!isFull) fail(what(k, when), `${count} different servers`, stringify(owners));
      const [before, others] = [history[i]![k]!, owners.filter((owner) => owner !== id)];
      if (others.every((owner, rank) => owner === before[rank])) continue;
      const expected = `${stringify(before)}, with at most the new server inserted`;
      fail(what(k, when), expected, stringify(owners));
    }
  }

  const reversed = withServers(subject, { ...membership, ids: ids.toReversed() });
  same(place(reversed), history.at(-1)!, "when the servers are added in reverse order");
  for (const [i, id] of [...ids.entries()].reverse()) {
    equal(reversed.removeServer(id), true, `removeServer(${stringify(id)})`);
    equal(reversed.removeServer(id), false, `a second removeServer(${stringify(id)})`);
    same(place(reversed), history[i]!, `after removeServer(${stringify(id)})`);
  }
  for (const id of ids) reversed.addServer(id, IDLE);
  same(place(reversed), history.at(-1)!, "when all servers were removed and added again");
}
