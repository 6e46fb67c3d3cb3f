/** Judges `dhcp-lease-pool` by the rules in katas/networking/dhcp-lease-pool/README.md. */
import { arg, badOptions, callAt, defineSpec, scripts, system } from "kata/harness";
import type * as Stub from "../../../katas/networking/dhcp-lease-pool/stub.ts";
import { reuseCases } from "./cases.ts";
import { NaivePool } from "./model.ts";

type Setup = Omit<Stub.PoolOptions, "clock">;

const client = arg.key();
const mixed = scripts<Setup>({
  setup: { size: arg.integer(1, 2 ** 32, [2, 1, 3]), leaseMs: arg.integer(1, 1e12, [10, 3]) },
  writes: { acquire: [5, client], renew: [3, client, [0, 1, 2]], release: [3, client, [0, 1, 2]] },
  gapsMs: [0, 0, 1, 9, 10, 2],
  maxSize: 300,
});
/** 300 clients fill a pool and renew, and 300 others take it over. */
const turnover = {
  setup: { size: 300, leaseMs: 10 },
  steps: [0, 5, 15].flatMap((atMs) =>
    Array.from({ length: 300 }, (_, i) => callAt(atMs, "acquire", `${atMs < 15 ? "a" : "b"}${i}`)),
  ),
};

defineSpec<typeof Stub>("dhcp-lease-pool", ({ LeasePool }, check) => {
  const pool = system(
    { LeasePool },
    (it, setup: Setup, { clock }) => new it.LeasePool({ ...setup, clock }),
  );
  const likeNaive = pool.against({ LeasePool: NaivePool });

  check.model(
    "one-owner",
    {
      claim: "an address changes hands when its lease expires, and no sooner",
      rule: [1, 2, 3],
      points: 30,
    },
    mixed.only("acquire").with({ setup: { size: [1] } }),
    likeNaive,
  );

  check.model(
    "reuse-order",
    {
      claim: "an address is saved for its last client as long as possible",
      rule: [2, 3],
      points: 25,
      cases: reuseCases({ LeasePool }),
    },
    mixed.only("acquire").with({ stories: [turnover] }),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "leases are granted in order, and only the holder can renew or release one",
      rule: [1, 2, 3, 4],
      points: 35,
      runs: 200,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "odd-ids",
    { claim: "any string is an ID", rule: 7, points: 2, runs: 30, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  check.throws(
    "bad-input",
    { claim: "a bad option is a RangeError", rule: 6, points: 4, polish: true },
    badOptions(
      "LeasePool",
      { size: [1, Infinity], leaseMs: [1, Infinity] },
      (changes) => new LeasePool({ clock: { now: () => 0 }, size: 2, leaseMs: 10, ...changes }),
    ),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls and time change a pool", rule: 7, points: 4, runs: 15, polish: true },
    mixed.withoutSweep(),
    pool,
  );
});
