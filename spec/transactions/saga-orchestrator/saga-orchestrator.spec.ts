/** Judges `saga-orchestrator`. Rules are those of katas/transactions/saga-orchestrator/README.md. */
import fc from "fast-check";
import { badOptions, defineSpec, holds } from "kata/harness";
import { picks, play } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/transactions/saga-orchestrator/stub.ts";
import { errorCases, joinCases, recoveryCases } from "./cases.ts";
import { drive } from "./driver.ts";
import {
  ANY,
  everyCrash,
  falsyInput,
  faults,
  joinsAfterError,
  lateRefusal,
  longChain,
  longOutage,
  manySagas,
  scenarios,
  several,
} from "./inputs.ts";
import { predict } from "./model.ts";
import type { Scenario } from "./scenario.ts";

defineSpec<typeof Stub>("saga-orchestrator", (subject, check) => {
  const judge = async (scenario: Scenario): Promise<void> => {
    await play(
      async (stage) => {
        const { sagas } = await drive(subject, scenario, stage);
        if (scenario.faults) return;
        const expected = predict(scenario);
        for (const [id, { calls }] of sagas) {
          const i = expected.findIndex((text, at) => text !== calls[at]);
          holds(i < 0, `event ${i + 1} of ${id}`, `${expected[i]}`, `${calls[i]}`);
        }
      },
      { picks: scenario.picks ?? [], mayPend: () => true },
    );
  };

  check.property(
    "matches-model",
    {
      claim: "steps run in order behind the log, and a refusal undoes the earlier ones in reverse",
      rule: [1, 2, 5, 6],
      points: 23,
      runs: 20,
      swarmRuns: 10,
      once: [fc.constant(lateRefusal)],
    },
    scenarios(["succeeds", "succeeds", "succeeds", "is refused"], [0]),
    judge,
  );

  check.property(
    "unknown-outcomes",
    {
      claim:
        "an unknown outcome is retried and then compensated, and a compensation never gives up",
      rule: [2, 3, 4, 5],
      points: 20,
      runs: 20,
      swarmRuns: 13,
      cases: errorCases(subject),
      once: [fc.constant(longOutage)],
    },
    scenarios([...ANY, "times out"], [0, 1, 4, 8]),
    judge,
  );

  check.property(
    "crash-anywhere",
    {
      claim: "after any crashes, a saga ends with all steps done or every effect undone",
      rule: [6, 7],
      points: 26,
      runs: 30,
      once: [...everyCrash, fc.constant(falsyInput), fc.constant(longChain)],
    },
    scenarios(ANY, [0, 1], { faults: faults(["crash"], 14) }),
    judge,
  );

  check.property(
    "recovers-side-by-side",
    {
      claim: "a saga that is stuck does not hold up the recovery of others",
      rule: 7,
      points: 5,
      runs: 25,
      cases: recoveryCases(subject),
    },
    scenarios(ANY, [0], {
      sagas: several,
      stuck: fc.constant("order-1"),
      faults: faults(["crash"], 10),
    }),
    judge,
  );

  check.property(
    "idempotent-run",
    {
      claim: "calls with one ID share one saga and one result",
      rule: [8, 10],
      points: 10,
      runs: 18,
      swarmRuns: 8,
      cases: joinCases(subject),
      once: [fc.constant(manySagas)],
    },
    scenarios(ANY, [0], {
      sagas: several,
      caller: fc.constant("calls everything twice"),
      faults: faults(["crash"], 20),
      picks: picks(),
    }),
    judge,
  );

  check.property(
    "log-errors",
    {
      claim: "a rejected append stops its saga until it is run again, and no other",
      rule: [8, 9],
      points: 8,
      runs: 40,
      once: [fc.constant(joinsAfterError)],
    },
    scenarios(ANY, [0], {
      sagas: several,
      faults: faults(["append rejects", "append rejects", "crash"], 16),
    }),
    judge,
  );

  check.property(
    "own-options",
    {
      claim: "any string is an ID, and the caller may change its options",
      rule: 12,
      points: 4,
      polish: true,
      runs: 10,
    },
    scenarios(ANY, [1], {
      sagas: fc.constant(["__proto__", "constructor", " ", "Order:é%20#$$&$&{name}"]),
      caller: fc.constant("overwrites its options after passing them"),
    }),
    judge,
  );

  const build = ({ names = ["a", "b"], ...numbers }): unknown => {
    const steps = names.map((name) => ({
      name,
      action: async () => null,
      compensate: async () => {},
    }));
    const log = { append: async () => {}, read: async () => [], open: async () => [] };
    const scheduler = new VirtualScheduler();
    return new subject.SagaOrchestrator({
      steps,
      log,
      scheduler,
      maxAttempts: 1,
      backoffMs: 1,
      ...numbers,
    });
  };
  check.throws(
    "bad-input",
    { claim: "a bad number or list of steps is a RangeError", rule: 11, points: 4, polish: true },
    [
      ...badOptions("SagaOrchestrator", { maxAttempts: [1, 100], backoffMs: [1, 60_000] }, build),
      ...[[], ["a", "b", "a"]].map((names) => ({
        call: `new SagaOrchestrator with the steps ${JSON.stringify(names)}`,
        error: "RangeError",
        run: () => build({ names }),
      })),
    ],
  );
});
