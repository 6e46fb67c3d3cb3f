/** Judges `complex-event-processing` by the rules in katas/streaming/complex-event-processing/README.md. */
import { callAt, construct, defineSpec, equal, system, verbatim } from "kata/harness";
import type * as Stub from "../../../katas/streaming/complex-event-processing/stub.ts";
import { runCases } from "./cases.ts";
import { COMPARING, FORBIDDING, mixed, PLAIN, type Setup, stepsOf } from "./inputs.ts";
import { NaiveMatcher } from "./model.ts";

const formatMatch = (match: readonly Stub.StreamEvent[]): string =>
  `[${match.map(({ type, value, time }) => `${type}${value}@${time}`).join(" ")}]`;

/** One event of key "a" for each word, such as "A1", a millisecond apart. */
const story = (setup: Setup, events: string) => ({
  setup,
  steps: events.split(" ").map((word, atMs) => callAt(atMs, "push", "a", word[0], Number(word[1]))),
});

defineSpec<typeof Stub>("complex-event-processing", ({ Matcher }, check) => {
  const matcher = system({ Matcher }, (it, { pattern, lagOfB = 0, ...rest }: Setup, { clock }) => {
    const made = new it.Matcher({ ...rest, steps: stepsOf(pattern) });
    return {
      push: (key: string, type: string, value: number) => {
        const time = Math.max(0, clock.now() - (key === "b" ? lagOfB : 0));
        const matches = made.push({ key, time, type, value }).map(formatMatch);
        return verbatim(`event time ${time}: ${matches.join(", ") || "no match"}`);
      },
    };
  });
  const likeNaive = matcher.against({ Matcher: NaiveMatcher });
  const unhurried = { withinMs: [1_000], after: ["all"], lagOfB: [0] } as const;

  check.model(
    "overlapping-runs",
    {
      claim: "every start is a run of its own, which takes the first event that fits",
      rule: [2, 3],
      points: 20,
      runs: 60,
      cases: runCases({ Matcher }),
    },
    mixed.with({
      setup: { ...unhurried, pattern: [...PLAIN, ...COMPARING] },
      stories: [
        // The second run overtakes the first, and both end together.
        story({ pattern: "A, then same B, then C", withinMs: 10 }, "A1 A2 B2 B1 C1"),
        story({ pattern: `${"A, then ".repeat(19)}B`, withinMs: 30 }, `${"A1 ".repeat(20)}B1`),
        {
          setup: { pattern: "A, then B", withinMs: 10 },
          steps: ["A", "B"].flatMap((type) =>
            Array.from({ length: 300 }, (_, i) => callAt(0, "push", `k${i}`, type, 1)),
          ),
        },
      ],
    }),
    likeNaive,
  );

  check.vector(
    "many-runs",
    { claim: "one event completes any number of waiting runs", rule: [2, 3], points: 5 },
    [{ pattern: "A, then B", runs: 1_100 }],
    ({ pattern, runs }) => {
      const made = new Matcher({ steps: stepsOf(pattern), withinMs: runs });
      for (let time = 0; time < runs; time += 1) made.push({ key: "a", time, type: "A", value: 1 });
      const starts = made
        .push({ key: "a", time: runs, type: "B", value: 1 })
        .map(([first]) => first?.time);
      const what = `[count, first start, last start] of the matches of a B after ${runs} As`;
      equal([starts.length, starts[0], starts.at(-1)], [runs, 0, runs - 1], what);
    },
  );

  check.model(
    "time-limit",
    {
      claim: "a match lasts at most withinMs, in the event time of its own key",
      rule: [1, 4],
      points: 15,
      runs: 60,
    },
    mixed.with({ setup: { pattern: PLAIN, withinMs: [3, 0, 10], after: ["all"] } }),
    likeNaive,
  );

  check.model(
    "negation",
    {
      claim: "an event that a step forbids ends the runs that wait for that step",
      rule: 5,
      points: 15,
      runs: 60,
    },
    mixed.with({ setup: { ...unhurried, pattern: FORBIDDING } }),
    likeNaive,
  );

  check.model(
    "skip-past",
    {
      claim: "with skip-past, a key reports one match and then starts afresh",
      rule: 6,
      points: 15,
      runs: 60,
    },
    mixed.with({
      setup: { ...unhurried, pattern: [...PLAIN, ...COMPARING], after: ["skip-past"] },
    }),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "the matches equal those of a search through each key's history",
      rule: [1, 2, 3, 4, 5, 6],
      points: 22,
      runs: 60,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "odd-keys",
    { claim: "any string is a key", rule: 8, points: 2, runs: 40, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  check.refuses(
    "bad-pattern",
    {
      claim: "a pattern without steps or with a bad withinMs is a RangeError",
      rule: 8,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ Matcher }),
      RangeError: [
        construct("Matcher", { steps: [], withinMs: 10 }),
        ...[-1, 0.5, Number.NaN].map((withinMs) =>
          construct("Matcher", { steps: stepsOf("A"), withinMs }),
        ),
      ],
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only its own events change a matcher", rule: 8, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    // Both would change events, which the matcher may keep.
    { ...matcher, except: ["arguments", "results"] },
  );
});
