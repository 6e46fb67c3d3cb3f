/** Judges `least-connections` by the rules in katas/load-balancing/least-connections/README.md. */
import fc from "fast-check";
import {
  call,
  defineSpec,
  equal,
  fail,
  notIntegersIn,
  stringify,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/load-balancing/least-connections/stub.ts";
import { longLifeCases } from "./cases.ts";
import { crowded, members, mixed, rejoining, type Setup } from "./inputs.ts";
import { NaivePool } from "./model.ts";

defineSpec<typeof Stub>("least-connections", ({ LeastConnections }, check) => {
  const join = (
    backends: readonly (readonly [string, number])[],
    Pool = LeastConnections,
  ): Stub.LeastConnections => {
    const pool = new Pool();
    for (const [id, weight] of backends) pool.add(id, weight);
    return pool;
  };
  const likeNaive = system(
    { LeastConnections },
    (it, { backends }: Setup) => {
      const pool = join(Object.entries(backends), it.LeastConnections);
      const leases = new Map<string, Stub.Lease | undefined>();
      return withSteps(pool, {
        acquire: (name: string) => leases.set(name, pool.acquire()).get(name)?.id,
        release: (name: string) => leases.get(name)?.release(),
      });
    },
    { ignores: ["release"] },
  ).against({ LeastConnections: NaivePool });

  check.model(
    "matches-model",
    {
      claim: "every choice and count matches a linear scan of the backends",
      rule: [1, 2, 3, 4, 5],
      points: 30,
      runs: 60,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "large-pools",
    {
      claim: "among many backends, a release or a removal anywhere affects the next choice",
      rule: [1, 2, 4],
      points: 10,
      runs: 30,
    },
    crowded,
    likeNaive,
  );

  check.property(
    "balanced-without-release",
    {
      claim: "connections that stay open are shared in proportion to the weights",
      rule: 1,
      points: 15,
      runs: 50,
    },
    fc.record({ backends: members, count: fc.nat({ max: 100 }) }),
    ({ backends, count }) => {
      const pool = join(backends);
      for (let i = 0; i < count; i += 1) pool.acquire();
      const loads = backends.map(([id, weight]) => ({ id, open: pool.active(id), weight }));
      for (const { id, open, weight } of loads) {
        // When it got its last connection, no other backend was less loaded.
        const freer = loads.find((other) => (open - 1) * other.weight > other.open * weight);
        if (freer === undefined) continue;
        const what = `connections of ${stringify(id)} after ${count} acquires from ${stringify(backends)}`;
        fail(what, `fewer than ${open}, as ${stringify(freer.id)} has ${freer.open}`, String(open));
      }
    },
  );

  check.property(
    "ties-rotate",
    {
      claim: "an idle pool rotates through its backends in the order they joined",
      rule: [2, 3],
      points: 15,
      cases: longLifeCases({ LeastConnections }),
      runs: 30,
    },
    members,
    (backends) => {
      const pool = join(backends);
      const expected = [...backends, ...backends, ...backends].map(([id]) => id);
      const visited = expected.map(() => {
        const lease = pool.acquire();
        lease?.release();
        return lease?.id;
      });
      equal(visited, expected, "the backends of leases that are released at once");
    },
  );

  check.model(
    "release-once",
    {
      claim: "each lease counts until its first release, and further releases do nothing",
      rule: 3,
      points: 10,
      runs: 30,
    },
    mixed.only("acquire", "release", "active").with({ setup: { backends: [{ a: 1 }] } }),
    likeNaive,
  );

  check.model(
    "stale-lease-harmless",
    {
      claim: "a re-added backend starts fresh, and old leases cannot affect it",
      rule: 4,
      points: 12,
      runs: 50,
    },
    rejoining,
    likeNaive,
  );

  check.model(
    "odd-ids",
    { claim: "an ID may contain any characters", rule: 6, points: 3, runs: 20, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad weight or an empty ID is refused and changes nothing",
      rule: 6,
      points: 5,
      polish: true,
    },
    {
      given: () => {
        const pool = join([["a", 2]]);
        pool.acquire();
        return pool;
      },
      unchanged: (pool) => [pool.size, pool.active("a"), pool.active("b")],
      RangeError: notIntegersIn(1, 1_000).flatMap((weight) => [
        call("add", "b", weight),
        call("add", "a", weight),
      ]),
      TypeError: [call("add", "", 1)],
    },
  );
});
