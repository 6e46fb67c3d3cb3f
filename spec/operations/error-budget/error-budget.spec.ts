/** Judges `error-budget` by the rules in katas/operations/error-budget/README.md. */
import fc from "fast-check";
import {
  arg,
  call,
  callAt,
  close,
  construct,
  defineSpec,
  equal,
  scripts,
  system,
} from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/operations/error-budget/stub.ts";
import { bucketCases } from "./cases.ts";
import { INCIDENTS, judgeIncident, MINUTE_MS, WORKBOOK } from "./incidents.ts";

type Setup = Omit<Stub.SloOptions, "clock">;

// Odd thresholds keep the drawn counts away from ties that rounding would decide.
const SLOW = { name: "ticket", longMs: 60, shortMs: 20, burnRate: 1.000_123_7 };
const FAST = { name: "page", longMs: 20, shortMs: 10, burnRate: 3.000_123_7 };
const SMALL = { target: 0.5, bucketMs: 10, periodMs: 60, alerts: [{ ...FAST, burnRate: 1 }] };

const anyAlert = fc.record(
  {
    name: fc.constantFrom("page", "Page", "10", "9"),
    longMs: fc.constantFrom(40, 50, 60),
    shortMs: fc.constantFrom(10, 20, 30, 40),
    burnRate: fc.nat(12).map((n) => n / 2 + 0.000_123_7),
  },
  { noNullPrototype: true },
);

const mixed = scripts<Setup>({
  setup: {
    target: arg.wide([0.9, 0.999], fc.constantFrom(0.25, 0.75, 0.9973)),
    bucketMs: [10, 5, 1],
    periodMs: [60, 100],
    alerts: arg.wide([[SLOW, FAST], []], fc.array(anyAlert, { maxLength: 5 })),
  },
  writes: { record: [6, arg.integer(0, 1e10, [1, 0, 9, 100]), arg.integer(0, 1e10, [1, 0, 5])] },
  reads: { burnRate: [2, [10, 20, 60]], remaining: [1], firing: [2] },
  gapsMs: [0, 1, 9, 10, 50, 60],
  maxSize: 300,
  // This tie is exact in floating point.
  stories: [{ setup: SMALL, steps: [callAt(0, "record", 1, 1), callAt(0, "firing")] }],
});

defineSpec<typeof Stub>("error-budget", ({ SloTracker }, check) => {
  const tracker = system(
    { SloTracker },
    (it, setup: Setup, { clock }) => new it.SloTracker({ ...setup, clock }),
    { ignores: ["record"] },
  );

  check.vector(
    "pages-in-time",
    {
      claim: "an alert fires once the damage matters, and stops soon after the errors",
      rule: [2, 4],
      points: 35,
    },
    Object.keys(INCIDENTS),
    (name) => judgeIncident(SloTracker, INCIDENTS[name]!),
  );

  // Tables 5-4 and 5-8 of the SRE Workbook.
  check.vector(
    "workbook-examples",
    {
      claim:
        "at 99.9% over 30 days of even traffic, the last minutes spend what the SRE Workbook says",
      rule: [2, 3],
      points: 20,
      cases: bucketCases({ SloTracker }),
    },
    [
      { badPer10000: 144, minutes: 60, burnRate: 14.4, spent: 0.02 },
      { badPer10000: 60, minutes: 360, burnRate: 6, spent: 0.05 },
      { badPer10000: 10, minutes: 4_320, burnRate: 1, spent: 0.1 },
      { badPer10000: 10, minutes: 43_200, burnRate: 1, spent: 1 },
      { badPer10000: 20, minutes: 21_600, burnRate: 2, spent: 1 },
      { badPer10000: 100, minutes: 4_320, burnRate: 10, spent: 1 },
      // Table 5-4 rounds the 43.2 minutes that the budget lasts to 43.
      { badPer10000: 10_000, minutes: 43, burnRate: 1_000, spent: 43 / 43.2 },
    ],
    ({ badPer10000, minutes, burnRate, spent }) => {
      const clock = new VirtualClock();
      const slo = new SloTracker({ ...WORKBOOK, clock });
      for (let minutesLeft = 43_200; minutesLeft > 0;) {
        // Whole hours until the last one, to keep the number of calls low.
        const step = minutesLeft > 60 ? 60 : 1;
        clock.advance(step * MINUTE_MS);
        const bad = minutesLeft <= minutes ? badPer10000 : 0;
        slo.record(step * (10_000 - bad), step * bad);
        minutesLeft -= step;
      }
      close(slo.burnRate(minutes * MINUTE_MS), burnRate, "the burn rate over those minutes", 1e-9);
      close(slo.remaining(), 1 - spent, "remaining()", 1e-9);
    },
  );

  check.referee(
    "matches-model",
    {
      claim: "every answer equals a recount of the requests in its windows",
      rule: [1, 2, 3, 4],
      points: 37,
    },
    mixed,
    tracker.refereedBy(({ target, bucketMs, periodMs, alerts }) => {
      const records: { startMs: number; good: number; bad: number }[] = [];
      return ({ method, args, atMs = 0 }, answer: number) => {
        const burn = (windowMs: number): number => {
          const inside = records.filter(({ startMs }) => atMs - startMs < windowMs);
          const allowed = inside.reduce((sum, { good, bad }) => sum + good + bad, 0) * (1 - target);
          return allowed === 0 ? 0 : inside.reduce((sum, { bad }) => sum + bad, 0) / allowed;
        };
        if (method === "record")
          records.push({
            startMs: atMs - (atMs % bucketMs),
            good: Number(args[0]),
            bad: Number(args[1]),
          });
        if (method === "burnRate") close(answer, burn(Number(args[0])), "the burn rate", 1e-9);
        if (method === "remaining") close(answer, 1 - burn(periodMs), "the remaining budget", 1e-9);
        if (method === "firing") {
          const due = alerts.filter(
            (it) => burn(it.longMs) > it.burnRate && burn(it.shortMs) > it.burnRate,
          );
          equal(
            answer,
            due.map(({ name }) => name),
            "the alerts",
          );
        }
      };
    }),
  );

  const options = { ...SMALL, alerts: [], clock: { now: () => 0 } };
  check.refuses(
    "bad-input",
    {
      claim: "a bad option, count or window is a RangeError and changes nothing",
      rule: 6,
      points: 4,
      polish: true,
    },
    {
      given: () => ({ SloTracker }),
      RangeError: [
        ...[0, 1, Number.NaN].map((target) => ({ target })),
        ...[0, -10, 0.5, 7].map((bucketMs) => ({ bucketMs })),
        ...[{ longMs: 70 }, { shortMs: 5 }, { burnRate: 0 }].map((change) => ({
          alerts: [{ ...FAST, ...change }],
        })),
      ].map((change) => construct("SloTracker", { ...options, ...change })),
    },
    {
      given: () => new SloTracker(options),
      unchanged: (slo) => slo.remaining(),
      RangeError: [
        call("record", -1, 5),
        call("record", 1, 0.5),
        ...[0, 15, 70].map((windowMs) => call("burnRate", windowMs)),
      ],
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a tracker", rule: 7, points: 4, runs: 20, polish: true },
    mixed.withoutSweep(),
    tracker,
  );
});
