/** Judges `autoscaler` by the rules in katas/operations/autoscaler/README.md. */
import fc from "fast-check";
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
import type * as Stub from "../../../katas/operations/autoscaler/stub.ts";
import { edgeCases } from "./cases.ts";
import { DEFAULTS, judgeFleet, type Story } from "./fleet.ts";
import { NaiveAutoscaler } from "./model.ts";

type Setup = Omit<Stub.AutoscalerOptions, "clock">;
const fleet = (size: number, load: number): number[] => Array<number>(size).fill(load);

const UNSTEADY: Record<string, Story> = {
  "load that dips every other minute": { load: (tick) => (tick % 8 < 4 ? 1_000 : 400) },
  "load that wobbles by 8%": { load: (tick) => (tick % 20 < 10 ? 920 : 1_080) },
  "load that falls in two steps": { load: (tick) => (tick < 8 ? 1_000 : tick < 12 ? 600 : 300) },
  "the autoscaler restarts during a dip": { load: (tick) => (tick < 4 ? 300 : 1_000) },
};
const INCOMPLETE: Record<string, Story> = {
  "load doubles, and new replicas take 60 s to start": {
    load: (tick) => (tick < 8 ? 1_000 : 2_000),
  },
  "6 replicas stop reporting": { load: () => 1_000, silent: (tick) => (tick < 8 ? 0 : 6) },
  "all replicas stop reporting": { load: () => 1_000, silent: (tick) => (tick < 8 ? 0 : 10) },
};
const SURGES: Record<string, Story> = {
  "one wild reading": { load: (tick) => (tick === 8 ? 9_000 : 1_000) },
  "more load than 100 replicas can take": { load: (tick) => (tick < 8 ? 1_000 : 15_000) },
};

const mixed = scripts<Setup>({
  setup: {
    minReplicas: arg.wide([1, 3, 8], awkward.count(1, 12)),
    maxReplicas: arg.wide([100, 3, 8], awkward.count(8, 1e10)),
    target: arg.integer(1, 1e10, [100, 30]),
    tolerancePercent: arg.wide([10, 0, 50], awkward.count(0, 300)),
    stabilizationMs: arg.integer(0, 1e10, [10, 0, 3]),
  },
  where: ({ minReplicas, maxReplicas }) => minReplicas <= maxReplicas,
  writes: {
    recommend: [
      1,
      arg.wide(
        arg.oneOf<(number | null)[]>(
          [
            [10, 0, 20],
            [900],
            [110, 110],
            [110, 111],
            [0],
            [null, null],
            [150, null, null],
            [401, null],
            [5, 5, 0, null],
            fleet(10, 90),
            fleet(10, 89),
            fleet(5, 300),
          ],
          [[1e10, 1e10], fleet(300, 1)],
        ),
        fc.array(fc.option(fc.nat(260)), { minLength: 1, maxLength: 12 }),
      ),
    ],
  },
  gapsMs: [1, 0, 9, 10, 3],
  historySteps: 400,
  maxSize: 500,
  stories: [
    {
      setup: DEFAULTS,
      steps: Array.from({ length: 300 }, (_, i) => callAt(i, "recommend", [0, 0])),
    },
    ...[1, 49, 4e9].flatMap((target) =>
      [2 * target, 2 * target + 1, 2 ** 31, 2 ** 32].map((load) => ({
        setup: { ...DEFAULTS, target },
        steps: [callAt(0, "recommend", [load]), callAt(1, "recommend", fleet(9, 0))],
      })),
    ),
  ],
});

defineSpec<typeof Stub>("autoscaler", ({ Autoscaler }, check) => {
  const scaler = system(
    { Autoscaler },
    (it, setup: Setup, { clock }) => new it.Autoscaler({ ...setup, clock }),
  );
  const options = { ...DEFAULTS, clock: { now: () => 0 } };

  check.vector(
    "no-flapping",
    {
      claim: "the fleet rides out dips and noise, and shrinks when the load stays low",
      rule: [2, 5],
      points: 25,
      cases: edgeCases({ Autoscaler }),
    },
    Object.keys(UNSTEADY),
    (name) => judgeFleet(Autoscaler, UNSTEADY[name]!),
  );

  check.vector(
    "missing-metrics",
    { claim: "a replica that does not report counts against the change", rule: 3, points: 20 },
    Object.keys(INCOMPLETE),
    (name) => judgeFleet(Autoscaler, INCOMPLETE[name]!),
  );

  check.vector(
    "limited-growth",
    {
      claim: "the fleet grows only while the load asks for it, and within its limits",
      rule: [4, 5, 6],
      points: 15,
    },
    Object.keys(SURGES),
    (name) => judgeFleet(Autoscaler, SURGES[name]!),
  );

  // From the Kubernetes docs: "Algorithm details" doubles at 200m and halves at 50m, the walkthrough
  // ends with 7 replicas at 305% of a 50% target, and "Default Behavior" adds 4 pods or 100%.
  check.vector(
    "kubernetes-examples",
    {
      claim: "without a window, the sizes are those of the Kubernetes docs",
      rule: [1, 4],
      points: 10,
    },
    [
      { target: 100, loads: fleet(3, 200), size: 6 },
      { target: 100, loads: fleet(4, 50), size: 2 },
      { target: 50, loads: [305], size: 5 },
      { target: 50, loads: fleet(5, 61), size: 7 },
      { target: 50, loads: fleet(5, 305), size: 10 },
    ],
    ({ target, loads, size }) =>
      equal(
        new Autoscaler({ ...options, target, stabilizationMs: 0 }).recommend([...loads]),
        size,
        "the answer",
      ),
  );

  check.model(
    "matches-model",
    {
      claim: "each answer follows from the loads and the recent desired sizes",
      rule: [1, 2, 3, 4, 5, 6],
      points: 22,
    },
    mixed,
    scaler.against({ Autoscaler: NaiveAutoscaler }),
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad option or load is a RangeError and changes nothing",
      rule: 8,
      points: 4,
      polish: true,
    },
    {
      given: () => ({ Autoscaler }),
      RangeError: [
        { minReplicas: 0 },
        { minReplicas: 101 },
        { target: 0 },
        { target: 1.5 },
        { tolerancePercent: -1 },
        { stabilizationMs: -1 },
      ].map((change) => construct("Autoscaler", { ...options, ...change })),
    },
    {
      given: () => new Autoscaler(options),
      unchanged: (made) => [made.recommend([0]), made.recommend([0, 0, 0])],
      RangeError: [[], [900, -1], [900.5], [Number.NaN]].map((loads) => call("recommend", loads)),
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only calls change an autoscaler",
      rule: 8,
      points: 4,
      runs: 45,
      swarmRuns: 0,
      polish: true,
    },
    mixed.with({ setup: { minReplicas: [1], maxReplicas: [100], stabilizationMs: [10] } }),
    scaler,
  );
});
