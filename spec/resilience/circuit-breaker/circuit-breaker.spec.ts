/** Judges `circuit-breaker`. Rules are those of katas/resilience/circuit-breaker/README.md. */
import { construct, defineSpec, notIntegersIn, system } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/resilience/circuit-breaker/stub.ts";
import { lateCases, probeCases, windowCases } from "./cases.ts";
import { openBreaker } from "./driver.ts";
import * as inputs from "./inputs.ts";
import { NaiveBreaker } from "./model.ts";

defineSpec<typeof Stub>("circuit-breaker", ({ CircuitBreaker }, check) => {
  const breaker = system({ CircuitBreaker }, openBreaker, { throws: ["CallbackError"] });
  const likeNaive = breaker.against({ CircuitBreaker: NaiveBreaker });

  check.model(
    "model-equivalence",
    {
      claim: "permits and states match those of a naive breaker at every step",
      rule: [1, 2, 3, 4, 5, 6, 7, 8, 9],
      points: 22,
      runs: 80,
    },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "minimum-volume",
    {
      claim: "the threshold applies as soon as there are minimumCalls outcomes, and not before",
      rule: [2, 3],
      points: 10,
      runs: 20,
    },
    inputs.volumes,
    likeNaive,
  );

  check.model(
    "sliding-window",
    {
      claim: "only the last windowSize outcomes count toward the failure rate",
      rule: [2, 3],
      points: 14,
      runs: 20,
      cases: windowCases({ CircuitBreaker }),
    },
    inputs.windows,
    likeNaive,
  );

  check.model(
    "open-boundary",
    {
      claim: "a breaker refuses calls for exactly openMs after the failure that opened it",
      rule: [4, 6],
      points: 10,
      runs: 20,
    },
    inputs.boundaries,
    likeNaive,
  );

  check.model(
    "probe-limit",
    {
      claim: "a half-open breaker grants halfOpenCalls probes and closes only if all succeed",
      rule: [6, 7, 8],
      points: 14,
      cases: probeCases({ CircuitBreaker }),
      runs: 20,
    },
    inputs.probes,
    likeNaive,
  );

  check.model(
    "late-results",
    {
      claim: "a permit from before the last state change has no effect",
      rule: 9,
      points: 14,
      cases: lateCases({ CircuitBreaker }),
      runs: 20,
    },
    inputs.lateResults,
    likeNaive,
  );

  check.model(
    "callback-log",
    {
      claim: "each change is reported by the call that makes it",
      rule: [5, 10],
      points: 5,
      runs: 20,
    },
    inputs.logged,
    likeNaive,
  );

  check.model(
    "busy-callback",
    {
      claim: "the callback may throw or use the breaker",
      rule: 11,
      points: 4,
      runs: 30,
      polish: true,
    },
    inputs.busyCallbacks,
    likeNaive,
  );

  check.model(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 12, points: 2, runs: 5, polish: true },
    inputs.stepsBack,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a breaker", rule: 13, points: 2, runs: 15, polish: true },
    inputs.mixed,
    // A permit is a handle, not data to copy.
    { ...breaker, except: ["results"] },
  );

  check.refuses(
    "bad-options",
    { claim: "an option outside its range is a RangeError", rule: 14, points: 3, polish: true },
    {
      given: () => ({ CircuitBreaker }),
      RangeError: Object.entries({
        windowSize: notIntegersIn(1, Number.MAX_SAFE_INTEGER),
        minimumCalls: notIntegersIn(1, inputs.SIMPLE.windowSize),
        failureThreshold: [0, -0.5, 1.0625, Number.NaN, Number.POSITIVE_INFINITY],
        openMs: notIntegersIn(1, Number.MAX_SAFE_INTEGER),
        halfOpenCalls: notIntegersIn(1, Number.MAX_SAFE_INTEGER),
      }).flatMap(([name, values]) =>
        values.map((value) =>
          construct("CircuitBreaker", {
            ...inputs.SIMPLE,
            clock: new VirtualClock(),
            [name]: value,
          }),
        ),
      ),
    },
  );
});
