/** Judges `least-response-time` by the rules in katas/load-balancing/least-response-time/README.md. */
import fc from "fast-check";
import { call, construct, defineSpec, equal, system, withSteps, type Call } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/load-balancing/least-response-time/stub.ts";
import { tieCases } from "./cases.ts";
import { backendLists } from "../pools/backend-ids.ts";
import { clockReadings } from "../pools/clock-readings.ts";
import { mixed, oneBackend, rejoining, tying, type Setup } from "./inputs.ts";
import { byTheRules } from "./model.ts";

defineSpec<typeof Stub>("least-response-time", ({ LeastResponseTime }, check) => {
  const open = (
    { backends, ...options }: Setup,
    clock: VirtualClock,
    Balancer = LeastResponseTime,
  ) => {
    const built = new Balancer({ ...options, clock } as Stub.LrtOptions);
    for (const id of backends) built.add(id);
    const attempts = new Map<string, Stub.Attempt | undefined>();
    return withSteps(built, {
      start: (name: string) => attempts.set(name, built.start()).get(name)?.id,
      finish: (name: string, ok: boolean) => attempts.get(name)?.finish(ok),
    });
  };
  const balancer = system(
    { LeastResponseTime },
    (it, setup: Setup, { clock }) => open(setup, clock, it.LeastResponseTime),
    { ignores: ["finish"] },
  );
  const refereed = balancer.refereedBy(byTheRules);

  /** Sends requests one at a time and returns where they went. A backend of 0 ms fails. */
  const sendAll = (
    backends: readonly string[],
    timesMs: readonly number[],
    requests: number,
  ): unknown[] => {
    const clock = new VirtualClock();
    const built = open({ backends }, clock);
    return Array.from({ length: requests }, () => {
      const id = built.start("x");
      const tookMs = timesMs[backends.indexOf(id!)] ?? 0;
      clock.advance(tookMs);
      built.finish("x", tookMs > 0);
      return id;
    });
  };

  check.referee(
    "picks-a-minimum",
    {
      claim: "start picks the backend with the lowest score",
      rule: [1, 2, 3, 4, 5, 7],
      points: 25,
      runs: 50,
    },
    mixed,
    refereed,
  );

  check.referee(
    "average-is-exact-enough",
    {
      claim: "latency is the moving average of the samples, failure penalties included",
      rule: 2,
      points: 20,
      runs: 80,
    },
    oneBackend,
    refereed,
  );

  check.referee(
    "cold-start-rotates",
    {
      claim: "until a request finishes, backends take turns in the order added",
      rule: [1, 4],
      points: 10,
      runs: 20,
    },
    mixed.only("add", "start").with({ gapsMs: [0, 0, 0, 3] }),
    refereed,
  );

  check.referee(
    "ties-take-turns",
    {
      claim: "of equal scores, the backend that was chosen longest ago wins",
      rule: [3, 4],
      points: 8,
      cases: tieCases({ LeastResponseTime }),
      runs: 60,
    },
    tying,
    refereed,
  );

  check.property(
    "prefers-the-fast",
    {
      claim: "sequential requests try each backend once, then stay with the fastest",
      rule: [1, 2, 4],
      points: 8,
      runs: 30,
    },
    fc.record({
      backends: backendLists(2, 6),
      timesMs: fc.uniqueArray(fc.integer({ min: 2, max: 400 }), { minLength: 6, maxLength: 6 }),
    }),
    ({ backends, timesMs }) => {
      const fastest = backends[timesMs.indexOf(Math.min(...timesMs.slice(0, backends.length)))];
      const expected = [...backends, ...Array<unknown>(10).fill(fastest)];
      equal(sendAll(backends, timesMs, expected.length), expected, "where sequential requests go");
    },
  );

  check.vector(
    "failure-costs",
    { claim: "a backend that fails instantly does not attract the traffic", rule: 2, points: 8 },
    [{ healthyMs: 1 }, { healthyMs: 99 }],
    ({ healthyMs }) => {
      const chosen = sendAll(["failing", "healthy"], [0, healthyMs], 5);
      equal(
        chosen,
        ["failing", ...Array<string>(4).fill("healthy")],
        "where sequential requests go",
      );
    },
  );

  check.referee(
    "stale-and-double-finish",
    {
      claim: "finishing twice, or after the backend was removed, changes nothing",
      rule: [2, 5],
      points: 10,
      runs: 50,
    },
    rejoining,
    refereed,
  );

  check.referee(
    "backward-clock",
    {
      claim: "readings count as they are when the clock steps back, and a negative sample is 0",
      rule: 6,
      points: 2,
      runs: 30,
      polish: true,
    },
    oneBackend.with({ gapsMs: [40, 0, -30] }),
    refereed,
  );

  check.referee(
    "clock-readings",
    {
      claim: "only start and finish read the clock, once at most",
      rule: 6,
      points: 2,
      runs: 10,
      polish: true,
    },
    mixed.withoutSweep(),
    clockReadings(open, ({ method }) => [0, ["start", "finish"].includes(method) ? 1 : 0]),
  );

  check.referee(
    "odd-ids",
    { claim: "an ID may contain any characters", rule: 9, points: 2, runs: 20, polish: true },
    mixed.with({ hostileKeys: true }),
    refereed,
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "a balancer is not affected by other balancers or by later changes to its options",
      rule: [7, 9],
      points: 2,
      runs: 20,
      polish: true,
    },
    oneBackend,
    { ...balancer, except: ["arguments", "results"] },
  );

  const badOptions = (name: keyof Setup, values: number[]): Call<"LeastResponseTime">[] =>
    [...values, Number.NaN, Infinity, -Infinity].map((value) =>
      construct("LeastResponseTime", { clock: new VirtualClock(), [name]: value }),
    );
  check.refuses(
    "refuses-bad-input",
    {
      claim: "bad options and an empty ID are refused and change nothing",
      rule: 9,
      points: 3,
      replaces: "bad-input",
      polish: true,
    },
    {
      given: () => ({ LeastResponseTime }),
      RangeError: [
        ...badOptions("alpha", [0, -0.25, 1.25]),
        ...badOptions("initialMs", [0, -1]),
        ...badOptions("failurePenaltyMs", [-1, -0.5]),
      ],
    },
    {
      given: () => open({ backends: ["a"] }, new VirtualClock()),
      unchanged: (built) => [built.latency(""), built.latency("a")],
      TypeError: [call("add", "")],
    },
  );
});
