/** Judges `fallback-chain` by the rules in its README.md. */
import { badOptions, defineSpec, equal } from "kata/harness";
import { asyncSystem, leavesNothing } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/resilience/fallback-chain/stub.ts";
import { errorCases, lastGoodCases } from "./cases.ts";
import { AGES, lateError, lateValue, mixed, stoppers } from "./inputs.ts";
import { naiveChain } from "./model.ts";
import { openChain } from "./stages.ts";

defineSpec<typeof Stub>("fallback-chain", (subject, check) => {
  const chain = asyncSystem(
    { build: (options: Stub.FallbackOptions<unknown>) => new subject.FallbackChain(options) },
    openChain,
  );
  const likeNaive = chain.against({ build: naiveChain });

  check.timeline(
    "matches-model",
    {
      claim: "stages are tried one after another until one gives an accepted value",
      rule: [1, 2, 3, 8],
      points: 28,
      runs: 20,
    },
    mixed,
    likeNaive,
  );

  check.timeline(
    "total-cap",
    {
      claim: "a stage gets its timeout, or what is left of totalMs",
      rule: 4,
      points: 18,
      runs: 40,
    },
    mixed.with({ setup: { totalMs: [15, 10, 1, 20, 21] }, ports: { call: { weight: 2 } } }),
    likeNaive,
  );

  check.timeline(
    "late-results-ignored",
    {
      claim: "only a call that times out is aborted, and nothing it does afterward counts",
      rule: 5,
      points: 15,
      runs: 40,
    },
    mixed.with({
      setup: { onAbort: ["works on", "rejects", "resolves"] },
      stories: [lateValue, lateError],
    }),
    likeNaive,
  );

  check.timeline(
    "stop-errors",
    {
      claim: "an error that a stage does not handle ends the run",
      rule: 6,
      points: 10,
      runs: 50,
      cases: errorCases(subject),
    },
    mixed.with({ setup: { stages: stoppers, lastGoodMaxAgeMs: [100] } }),
    likeNaive,
  );

  check.timeline(
    "last-good-age",
    {
      claim: "the first stage's latest value stands in while fresh",
      rule: 7,
      points: 15,
      runs: 20,
      cases: lastGoodCases(subject),
    },
    mixed.with({ setup: { lastGoodMaxAgeMs: [20, 30] }, stories: AGES }),
    likeNaive,
  );

  check.timeline(
    "clean-exit",
    { claim: "a settled run leaves no timer", rule: 9, points: 6, runs: 30 },
    mixed.with({ setup: { stages: stoppers } }),
    chain.refereedBy(leavesNothing),
  );

  check.timeline(
    "rude-caller",
    { claim: "only calls change a chain", rule: 11, points: 3, runs: 15, polish: true },
    mixed.with({ setup: { isRude: [true] } }),
    likeNaive,
  );

  check.vector(
    "same-values",
    { claim: "values and errors are not copied", rule: 11, points: 1, polish: true },
    [{ error: new Error("down"), value: { id: 1 } }],
    async ({ error, value }) => {
      const calls = [() => Promise.reject(error), () => value];
      const stages = calls.map((call, i) => ({ name: `s${i}`, timeoutMs: 10, call }));
      const options = { scheduler: new VirtualScheduler(), stages, totalMs: 10 };
      const outcome = await new subject.FallbackChain<object>(options).run();
      equal(
        [outcome.value === value, outcome.failures[0]?.error === error],
        [true, true],
        "whether they are the very objects",
      );
    },
  );

  const build = ({ timeoutMs = 10, names = ["a", "b"], ...limits }): unknown => {
    const stages = names.map((name, i) => ({
      name,
      timeoutMs: i === 1 ? timeoutMs : 10,
      call: () => 1,
    }));
    const scheduler = new VirtualScheduler();
    return new subject.FallbackChain({ scheduler, stages, totalMs: 100, ...limits });
  };
  check.throws(
    "bad-input",
    { claim: "a bad time or list of stages is a RangeError", rule: 10, points: 4, polish: true },
    [
      ...badOptions(
        "FallbackChain",
        { totalMs: [1, 1e9], timeoutMs: [1, 1e9], lastGoodMaxAgeMs: [1, 1e9] },
        build,
      ),
      ...[[], ["a", "b", "a"], ["a", "last-good"]].map((names) => ({
        call: `new FallbackChain with the stages ${JSON.stringify(names)}`,
        error: "RangeError",
        run: () => build({ names }),
      })),
    ],
  );
});
