/** Judges `distributed-cache` by the rules in its README.md. */
import { call, construct, defineSpec, notIntegersIn, within, withSteps } from "kata/harness";
import { asyncSystem } from "kata/harness/async";
import type * as Stub from "../../../katas/caching/distributed-cache/stub.ts";
import { type Build, openCluster } from "./cluster.ts";
import { COMEBACKS, EXPIRIES, LOSSES, ODD_KEY, outages, overlaps } from "./inputs.ts";
import { naiveCache } from "./model.ts";
import { hash, IDLE, judgePlacement, lookalikes, memberships, withServers } from "./placement.ts";

const BAD = notIntegersIn(1, Number.MAX_SAFE_INTEGER);
const good = { clock: { now: () => 0 }, hash, replicas: 2, tombstoneMs: 100 };

defineSpec<typeof Stub>("distributed-cache", (subject, check) => {
  const { DistributedCache } = subject;
  const build: Build = (options) => new DistributedCache(options);
  const naive: Build = (options) => naiveCache(build(options), options);
  const likeNaive = asyncSystem({ build }, openCluster, { ignores: ["set", "delete"] }).against({
    build: naive,
  });

  check.property(
    "placement-pure-and-minimal",
    {
      claim: "owners depend only on the set of servers, and a new server displaces at most one",
      rule: [1, 2],
      points: 14,
      runs: 25,
      once: [lookalikes],
    },
    memberships,
    (membership) => judgePlacement(subject, membership),
  );

  // With 128 random points per server, a share leaves this band with a probability below 1e-9.
  check.vector(
    "balanced",
    { claim: "each of 10 servers is the first owner of 5 to 20% of the keys", rule: 2, points: 7 },
    [
      {
        ids: Array.from({ length: 10 }, (_, i) => `n${i + 1}`),
        replicas: 1,
        hash: "good" as const,
      },
    ],
    (membership) => {
      const cache = withServers(subject, membership);
      const owners = Array.from({ length: 10_000 }, (_, i) => cache.ownersOf(`key-${i}`)[0]);
      for (const id of membership.ids) {
        const owned = owners.filter((owner) => owner === id).length;
        within(owned, 500, 2_000, `the keys of ${id}, out of 10,000`);
      }
    },
  );

  check.timeline(
    "survives-losses",
    { claim: "one owner is enough; with none, a write rejects", rule: [3, 5], points: 10, runs: 1 },
    outages.with({ stories: LOSSES }),
    likeNaive,
  );

  check.timeline(
    "no-resurrection",
    { claim: "an old entry is outvoted, and repaired", rule: [4, 5, 6], points: 15, runs: 1 },
    outages.with({ stories: COMEBACKS }),
    likeNaive,
  );

  check.timeline(
    "expiry-everywhere",
    { claim: "an entry expires at once on every replica", rule: [3, 5, 6], points: 10, runs: 1 },
    outages.with({ stories: EXPIRIES }),
    likeNaive,
  );

  check.timeline(
    "matches-model",
    {
      claim: "a get finds the newest entry within reach",
      rule: [4, 5, 6],
      points: 15,
      runs: 15,
      swarmRuns: 25,
      examples: COMEBACKS,
    },
    outages,
    likeNaive,
  );

  check.timeline(
    "one-turn-per-key",
    {
      claim: "a call and its repairs end before the key's next",
      rule: 7,
      points: 20,
      runs: 20,
      swarmRuns: 10,
    },
    overlaps,
    likeNaive,
  );

  check.timeline(
    "odd-keys",
    { claim: "any string is a key", rule: 8, points: 2, runs: 5, polish: true },
    outages.with({ hostileKeys: true, stories: [ODD_KEY] }),
    likeNaive,
  );

  check.rejects(
    "bad-input",
    { claim: "a bad number or an empty ID is refused", rule: 8, points: 4, polish: true },
    {
      given: () => ({ DistributedCache }),
      RangeError: BAD.flatMap((bad) => [{ replicas: bad }, { tombstoneMs: bad }]).map((it) =>
        construct("DistributedCache", { ...good, ...it }),
      ),
    },
    {
      given: () => {
        const [cache, written]: [Stub.DistributedCache, unknown[]] = [build(good), []];
        cache.addServer("n1", { ...IDLE, set: async (key) => void written.push(key) });
        return withSteps(cache, { written, addServer: (id: string) => cache.addServer(id, IDLE) });
      },
      unchanged: (cache) => [cache.ownersOf("a"), cache.written],
      RangeError: BAD.map((ttlMs) => call("set", "a", "v1", ttlMs)),
      TypeError: [call("addServer", "")],
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "options are read once, results are copies, and clients share nothing",
      rule: 8,
      points: 3,
      polish: true,
      runs: 10,
    },
    memberships.map(({ ids, replicas }) => ({ setup: { replicas }, steps: ids })),
    {
      exports: { DistributedCache },
      subject: (exports, setup) => {
        const cache = new exports.DistributedCache({ ...good, ...setup });
        return (id) => [cache.addServer(id, IDLE), cache.ownersOf("a"), cache.ownersOf("a")];
      },
    },
  );
});
