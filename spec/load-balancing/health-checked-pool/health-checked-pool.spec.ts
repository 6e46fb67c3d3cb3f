/** Judges `health-checked-pool` by the rules in katas/load-balancing/health-checked-pool/README.md. */
import { call, construct, defineSpec, notIntegersIn, system, withSteps } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/health-checked-pool/stub.ts";
import { crowdCases } from "./cases.ts";
import { clockReadings } from "../pools/clock-readings.ts";
import { allOf } from "../pools/referee.ts";
import {
  checks,
  expiring,
  mixed,
  oddIds,
  rejoining,
  rotating,
  sticking,
  type Setup,
} from "./inputs.ts";
import { facts, fair, onlyEligible, sticky } from "./model.ts";

defineSpec<typeof Stub>("health-checked-pool", ({ HealthCheckedPool }, check) => {
  const open = ({ backends, ...options }: Setup, clock: VirtualClock, Pool = HealthCheckedPool) => {
    const built = new Pool({ ...options, clock } as Stub.PoolOptions);
    for (const id of backends) built.add(id);
    return withSteps(built, {
      pickWithoutSession: () => built.pick(),
      // A copy, so that a live state does not change in a counterexample afterward.
      state: (id: string) => {
        const state = built.state(id);
        return state && { ...state };
      },
    });
  };
  const pool = system({ HealthCheckedPool }, (it, setup: Setup, { clock }) =>
    open(setup, clock, it.HealthCheckedPool),
  );
  const byAllRules = pool.refereedBy(allOf(facts, sticky, fair));

  check.referee(
    "health-model",
    {
      claim: "health changes after rise or fall consecutive checks, independently of draining",
      rule: [1, 2, 7],
      points: 20,
      runs: 60,
    },
    checks,
    pool.refereedBy(facts),
  );

  check.referee(
    "never-pick-ineligible",
    {
      claim: "no request goes to a backend that is down, and no new work to one that is draining",
      rule: [2, 4],
      points: 15,
      runs: 50,
    },
    mixed.withoutSweep(),
    pool.refereedBy(onlyEligible),
  );

  check.referee(
    "sticky-while-possible",
    {
      claim: "a session keeps its backend until it expires, or finds that backend down or removed",
      rule: [2, 4, 5, 6],
      points: 18,
      runs: 50,
    },
    sticking,
    pool.refereedBy(sticky),
  );

  check.referee(
    "fair-rotation",
    {
      claim: "n consecutive picks of new work reach all n eligible backends",
      rule: 3,
      points: 12,
      cases: crowdCases({ HealthCheckedPool }),
      runs: 50,
    },
    rotating,
    pool.refereedBy(fair),
  );

  check.referee(
    "idle-expiry-boundary",
    {
      claim: "a binding expires exactly sessionIdleMs after its last use",
      rule: 5,
      points: 10,
      runs: 20,
    },
    expiring,
    pool.refereedBy(sticky),
  );

  check.referee(
    "forgets-removed",
    {
      claim: "a backend that is removed and added again has no history and no sessions",
      rule: 7,
      points: 5,
      runs: 20,
    },
    rejoining,
    pool.refereedBy(allOf(facts, sticky)),
  );

  check.referee(
    "matches-model",
    {
      claim: "every answer follows the rules, in any mix of calls",
      rule: [1, 2, 3, 4, 5, 6, 7],
      points: 9,
      runs: 20,
      swarmRuns: 90,
    },
    mixed,
    byAllRules,
  );

  check.referee(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 10, points: 2, runs: 40, polish: true },
    mixed.only("pick", "drain").with({ gapsMs: [0, 60, 60, -110] }),
    pool.refereedBy(sticky),
  );

  check.referee(
    "clock-readings",
    {
      claim: "a pick with a session reads the clock once, and nothing else does",
      rule: 10,
      points: 2,
      runs: 10,
      polish: true,
    },
    mixed.withoutSweep(),
    clockReadings(open, ({ method }) => (method === "pick" ? [1, 1] : [0, 0])),
  );

  check.referee(
    "odd-ids",
    { claim: "an ID may contain any characters", rule: 8, points: 2, runs: 30, polish: true },
    oddIds,
    byAllRules,
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "a pool is not affected by other pools, or by changes to its options and results",
      rule: [7, 8],
      points: 2,
      runs: 35,
      polish: true,
    },
    mixed,
    { ...pool, except: ["arguments"] },
  );

  check.refuses(
    "refuses-bad-input",
    {
      claim: "bad options and empty IDs are refused and change nothing",
      rule: 8,
      points: 3,
      replaces: "bad-input",
      polish: true,
    },
    {
      given: () => ({ HealthCheckedPool }),
      RangeError: ["rise", "fall", "sessionIdleMs"].flatMap((name) =>
        notIntegersIn(1, Number.MAX_SAFE_INTEGER).map((value) =>
          construct("HealthCheckedPool", { clock: new VirtualClock(), [name]: value }),
        ),
      ),
    },
    {
      given: () => open({ backends: ["a"] }, new VirtualClock()),
      unchanged: (built) => [built.state("a"), built.state(""), built.pick(), built.pick()],
      TypeError: [call("add", ""), call("pick", "")],
    },
  );
});
