/** Judges `canary-rollout` by the rules in katas/operations/canary-rollout/README.md. */
import {
  arg,
  awkward,
  call,
  callAt,
  construct,
  defineSpec,
  equal,
  scripts,
  system,
} from "kata/harness";
import type * as Stub from "../../../katas/operations/canary-rollout/stub.ts";
import { NaiveRollout } from "./model.ts";
import { DEFAULTS, judgeRelease, type Release } from "./releases.ts";
import { crashes, goodVersions, overloads, regressions, SERVICES } from "./stories.ts";
import { judgePlan } from "./trials.ts";

type Setup = Omit<Stub.RolloutOptions, "clock">;
const of = (errors: number, requests: number): Stub.Counts => ({ requests, errors });

const BAD: Record<string, Release> = {
  "the canary breaks at minute 7": (t) => ({ canary: t < 7 ? 1 : 10 }),
  "the canary breaks just as its last stage ends": (t) => ({ canary: t < 15 ? 1 : 10 }),
  "only the canary has any errors": () => ({ stable: 0, canary: 5 }),
};
const GOOD: Record<string, Release> = {
  "a shared database fails for 3 minutes": (t) => {
    const percent = t > 11 && t < 15 ? 20 : 1;
    return { stable: percent, canary: percent };
  },
  "the canary has 2 unlucky requests": (t) => ({ canary: t === 2 ? 3 : 1 }),
  "1.1% errors against 1%, in heavy traffic": () => ({ requests: 1e7, canary: 1.1 }),
  "the canary fixes a bug": () => ({ stable: 10, canary: 1 }),
};
const QUIET: Record<string, Release> = {
  "no traffic until minute 15": (t) => ({ requests: t < 15 ? 0 : 10_000 }),
  "the canary's very first request fails": (t) => ({
    requests: t < 2 ? 100 : 10_000,
    canary: t === 1 ? 100 : 1,
  }),
};

const anyCounts = awkward
  .share(1e10)
  .map(({ total, percent }) => of(Math.floor((total * percent) / 100), total));
const usualCounts = arg.oneOf(
  [of(0, 10), of(5, 10), of(0, 0), of(1, 1), of(1, 9), of(10, 100)],
  [of(1e9, 1e10)],
);
const counts = arg.wide(usualCounts, anyCounts);
const mixed = scripts<Setup>({
  // Odd limits keep the drawn counts away from ties that rounding would decide.
  setup: {
    stages: [[1, 10, 50], [99], [0.5, 2, 5, 25, 75]],
    bakeMs: arg.integer(0, 1e10, [10, 0]),
    minRequests: arg.wide([10, 1, 20], awkward.count(1, 1e10)),
    maxErrorDelta: [0.012_347, 0.312_347],
    maxZ: [2.3263, 1.2816, 0],
  },
  writes: { tick: [1, counts, counts] },
  gapsMs: [1, 0, 9, 10, 30],
  maxSize: 500,
  maxSteps: 15,
  stories: [
    {
      setup: { ...DEFAULTS, bakeMs: 0, minRequests: 1_100 },
      steps: Array.from({ length: 1_100 }, (_, i) => callAt(i, "tick", of(0, 1), of(0, 1))),
    },
  ],
});

defineSpec<typeof Stub>("canary-rollout", ({ Rollout, planRollout }, check) => {
  const rollout = system(
    { Rollout },
    (it, setup: Setup, { clock }) => new it.Rollout({ ...setup, clock }),
  );
  const options = { ...DEFAULTS, minRequests: 1, maxErrorDelta: 0, clock: { now: () => 0 } };

  check.vector(
    "rolls-back",
    {
      claim: "a worse version is rolled back as soon as the evidence is in",
      rule: [3, 6],
      points: 4,
      replaces: "stops-bad-release",
    },
    Object.keys(BAD),
    (name) => judgeRelease(Rollout, BAD[name]!),
  );

  check.vector(
    "promotes",
    {
      claim: "a version that is not clearly worse reaches everyone, stage by stage",
      rule: [1, 3, 5],
      points: 4,
      replaces: "ships-good-release",
    },
    Object.keys(GOOD),
    (name) => judgeRelease(Rollout, GOOD[name]!),
  );

  check.vector(
    "needs-evidence",
    {
      claim: "too few requests prove nothing, and the wait shortens no later stage",
      rule: [2, 3, 5],
      points: 4,
      replaces: "waits-for-evidence",
    },
    Object.keys(QUIET),
    (name) => judgeRelease(Rollout, QUIET[name]!),
  );

  check.vector(
    "z-test",
    { claim: "a rollback takes a difference above both limits", rule: [3, 4], points: 10 },
    [
      // proportions_ztest of statsmodels gives z = 1.407.
      { stable: of(200, 20_000), canary: of(4, 200), maxZ: 1.4, percent: 0 },
      { stable: of(200, 20_000), canary: of(4, 200), maxZ: 1.41, percent: 1 },
      // These ties are exact in floating point.
      { stable: of(0, 2), canary: of(2, 2), maxZ: 2, percent: 1 },
      { stable: of(0, 64), canary: of(32, 64), maxErrorDelta: 0.5, percent: 1 },
    ],
    ({ stable, canary, percent, ...limits }) =>
      equal(
        new Rollout({ ...options, stages: [1], ...limits }).tick({ ...stable }, { ...canary }),
        percent,
        "the first answer",
      ),
  );

  check.model(
    "matches-model",
    {
      claim: "each answer follows from the counts and the age of the current stage",
      rule: [1, 2, 3, 4, 5, 6],
      points: 17,
    },
    mixed,
    rollout.against({ Rollout: NaiveRollout }),
  );

  check.vector(
    "blast-radius",
    {
      claim: "a version that breaks, at once or later, fails few requests",
      rule: [9, 10],
      points: 16,
    },
    SERVICES,
    (service) => judgePlan({ Rollout, planRollout }, service, crashes(service)),
  );

  check.vector(
    "ramps-up",
    {
      claim: "a version that breaks under load is stopped near that load",
      rule: [9, 11],
      points: 11,
    },
    SERVICES,
    (service) => judgePlan({ Rollout, planRollout }, service, overloads()),
  );

  check.vector(
    "finds-subtle-faults",
    { claim: "a version with twice the errors is rolled back", rule: [9, 12], points: 12 },
    SERVICES,
    (service) => judgePlan({ Rollout, planRollout }, service, regressions(service)),
  );

  check.vector(
    "ships-on-time",
    {
      claim: "noise and shared outages keep no good version from its deadline",
      rule: [9, 13],
      points: 14,
    },
    SERVICES,
    (service) => judgePlan({ Rollout, planRollout }, service, goodVersions(service)),
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad option or count is a RangeError and changes nothing",
      rule: 8,
      points: 4,
      polish: true,
    },
    {
      given: () => ({ Rollout }),
      RangeError: [
        ...[[], [0], [100], [5, 5]].map((stages) => ({ stages })),
        { bakeMs: -1 },
        { minRequests: 0 },
        { maxErrorDelta: -1 },
        { maxZ: Number.NaN },
      ].map((change) => construct("Rollout", { ...options, ...change })),
    },
    {
      given: () => new Rollout({ ...options, bakeMs: 0 }),
      unchanged: (made) => made.tick(of(0, 0), of(0, 0)),
      RangeError: [of(2, 1), of(-1, 1), of(0, 1.5)].flatMap((bad) => [
        call("tick", bad, of(0, 1)),
        call("tick", of(0, 1), bad),
      ]),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only ticks change a rollout", rule: 8, points: 4, runs: 30, polish: true },
    mixed.withoutSweep(),
    rollout,
  );
});
