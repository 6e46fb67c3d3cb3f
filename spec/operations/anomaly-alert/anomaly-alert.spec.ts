/** Judges `anomaly-alert` by the rules in katas/operations/anomaly-alert/README.md. */
import fc from "fast-check";
import {
  arg,
  awkward,
  call,
  close,
  construct,
  defineSpec,
  equal,
  scripts,
  system,
  withChart,
} from "kata/harness";
import type * as Stub from "../../../katas/operations/anomaly-alert/stub.ts";
import { naiveDetector } from "./model.ts";

const OPTIONS = { window: 10, threshold: 3, minSpread: 1, raiseAfter: 3, clearAfter: 3 };
const usual = (minute: number): number => [100, 104, 98, 102, 96][minute % 5]!;

/** A metric by minute, and the minutes at which the alert must start and stop. */
type Story = readonly [valueAt: (minute: number) => number, from?: number, until?: number];

const YARDSTICK: Record<string, Story> = {
  "a spike in the warm-up, then an incident": [
    (t) => (t === 8 ? 400 : t >= 12 && t < 18 ? 170 : usual(t)),
    14,
    20,
  ],
  "a flat metric moves by 1": [(t) => (t < 15 ? 100 : 101)],
  "the metric drops to 0 for 4 minutes": [(t) => (t >= 15 && t < 19 ? 0 : usual(t)), 17, 21],
};
const BLIPS: Record<string, Story> = {
  "a lone spike every 6 minutes": [(t) => (t > 10 && t % 6 === 0 ? 200 : usual(t))],
  "an incident with a good minute now and then": [
    (t) => (t > 16 && t < 36 && t % 4 > 0 ? 200 : usual(t)),
    19,
    38,
  ],
};
const SHIFTS: Record<string, Story> = {
  "an incident of 15 minutes": [(t) => (t >= 15 && t < 30 ? 200 : usual(t)), 17, 32],
  "the metric doubles for good": [(t) => usual(t) * (t < 15 ? 1 : 2), 17, 37],
};

const mixed = scripts<Stub.DetectorOptions>({
  setup: {
    window: arg.wide([2, 3, 1, 4, 5], awkward.count(1, 12)),
    threshold: arg.wide([3, 1.5], fc.constantFrom(0.3137, 0.9871, 2.7183, 11.0917)),
    minSpread: arg.wide([1, 0.5, 4], fc.constantFrom(2 ** -10, 0.25, 2, 64)),
    raiseAfter: arg.wide([2, 1, 5], awkward.count(1, 12)),
    clearAfter: arg.wide([2, 1, 3], awkward.count(1, 12)),
  },
  writes: { push: [1, arg.oneOf([10, 13, 9, 100, 0, 11, -50, 10.5], [1e12])] },
  maxSize: 300,
  stories: [
    {
      setup: { ...OPTIONS, window: 300 },
      steps: Array.from({ length: 310 }, (_, i) => call("push", i)),
    },
    // One run of anomalies, which outlasts several new baselines.
    {
      setup: { ...OPTIONS, window: 2, raiseAfter: 6 },
      steps: Array.from({ length: 16 }, (_, i) => call("push", 4 ** i)),
    },
    {
      setup: { ...OPTIONS, window: 2, minSpread: 1e-12 },
      steps: [0, 0, 1e-10, 1e-12].map((value) => call("push", value)),
    },
    // The level rises with each new baseline, for 1,200 anomalies in a row, and then rests.
    {
      setup: { ...OPTIONS, window: 3, raiseAfter: 300, clearAfter: 300 },
      steps: Array.from({ length: 1_520 }, (_, i) =>
        call("push", 50 * Math.min(200, Math.floor((i + 3) / 6))),
      ),
    },
  ],
});

defineSpec<typeof Stub>("anomaly-alert", ({ AnomalyDetector }, check) => {
  const detector = system(
    { AnomalyDetector },
    (it, setup: Stub.DetectorOptions) => new it.AnomalyDetector({ ...setup }),
  );
  const judge = ([valueAt, from = 0, until = 0]: Story): void =>
    withChart((plot) => {
      const made = new AnomalyDetector({ ...OPTIONS });
      const states = Array.from({ length: 45 }, (_, minute) => {
        const state = {
          yours: made.push(valueAt(minute)).firing,
          expected: from <= minute && minute < until,
        };
        plot(minute * 60_000, "value", { given: valueAt(minute) });
        plot(minute * 60_000, "firing", state);
        return state;
      });
      for (const [minute, { yours, expected }] of states.entries())
        equal(yours, expected, `firing at minute ${minute}`);
    });

  check.vector(
    "robust-baseline",
    {
      claim: "large moves either way fire and tiny ones do not, whatever the baseline holds",
      rule: [1, 2, 3],
      points: 20,
    },
    Object.keys(YARDSTICK),
    (name) => judge(YARDSTICK[name]!),
  );

  check.vector(
    "new-normal",
    {
      claim: "a new level becomes normal after two windows, and no sooner",
      rule: [3, 5],
      points: 20,
    },
    Object.keys(SHIFTS),
    (name) => judge(SHIFTS[name]!),
  );

  check.vector(
    "no-flapping",
    { claim: "a single value neither raises nor clears the alert", rule: [3, 4], points: 20 },
    Object.keys(BLIPS),
    (name) => judge(BLIPS[name]!),
  );

  // From numpy.median and statsmodels.robust.mad, whose constant has more digits than ours.
  check.vector(
    "known-scores",
    { claim: "a score is the distance from the median, in scaled MADs", rule: [1, 2], points: 10 },
    [
      { baseline: [10, 12, 11, 13, 12], value: 20, score: 5.395918 },
      { baseline: [8, 900, 10, 14], value: 3, score: -2.023469 },
    ],
    ({ baseline, value, score }) => {
      const made = new AnomalyDetector({ ...OPTIONS, window: baseline.length });
      for (const earlier of baseline) made.push(earlier);
      close(made.push(value).score ?? Number.NaN, score, "the score after this warm-up", 1e-5);
    },
  );

  check.referee(
    "matches-model",
    { claim: "every verdict follows from the values so far", rule: [1, 2, 3, 4, 5], points: 22 },
    mixed,
    detector.refereedBy((setup) => {
      const push = naiveDetector(setup);
      return ({ args }, { score, firing }: Stub.Verdict) => {
        const expected = push(Number(args[0]));
        if (score === null || expected.score === null) equal(score, expected.score, "the score");
        else close(score, expected.score, "the score", 1e-9);
        equal(firing, expected.firing, "firing");
      };
    }),
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad option or value is a RangeError and changes nothing",
      rule: 7,
      points: 4,
      polish: true,
    },
    {
      given: () => ({ AnomalyDetector }),
      RangeError: [
        ...Object.keys(OPTIONS).flatMap((name) => [{ [name]: 0 }, { [name]: Number.NaN }]),
        { window: 1.5 },
      ].map((change) => construct("AnomalyDetector", { ...OPTIONS, ...change })),
    },
    {
      given: () => {
        const made = new AnomalyDetector({ ...OPTIONS, window: 1, raiseAfter: 1 });
        made.push(5);
        return made;
      },
      unchanged: (made) => made.push(5),
      RangeError: [call("push", Number.NaN), call("push", Infinity)],
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a detector", rule: 7, points: 4, runs: 20, polish: true },
    mixed.withoutSweep(),
    detector,
  );
});
