/** Judges `llm-scheduler` by the rules in katas/case-studies/llm-scheduler/README.md. */
import fc from "fast-check";
import { badOptions, call, defineSpec, fail, holds, notIntegersIn } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/llm-scheduler/stub.ts";
import * as inputs from "./inputs.ts";
import { type Scenario, Server, stepsAlone } from "./server.ts";

function staticSteps({ cache, slots, prefill, requests }: Scenario): number {
  let [total, longest, count, reserved] = [0, 0, 0, 0];
  for (const request of requests) {
    const size = request.prompt + request.limit;
    if (count === slots || reserved + size > cache) {
      [total, longest, count, reserved] = [total + longest, 0, 0, 0];
    }
    longest = Math.max(longest, stepsAlone(request, prefill));
    count += 1;
    reserved += size;
  }
  return total + longest;
}

defineSpec<typeof Stub>("llm-scheduler", ({ LlmScheduler }, check) => {
  /** The steps until all answers have ended, each in time. */
  const serve = (scenario: Scenario): number => {
    const server = new Server({ LlmScheduler }, scenario);
    const late = server.run();
    if (late === undefined) return server.steps;
    const { id, prompt, atStep, deadline, made, answer, starts, lastStep } = late;
    const history = `was started ${starts}×, and last ran in step ${lastStep}`;
    return fail(
      `request ${id}, with a prompt of ${prompt}, submitted before step ${atStep}`,
      `its answer has ended by step ${deadline}`,
      starts === 0 ? "it has never run" : `it has made ${made} of ${answer} tokens, ${history}`,
    );
  };

  check.vector(
    "admission",
    { claim: "a request is accepted exactly if it is sure to fit alone", rule: 1, points: 8 },
    inputs.borderline,
    (scenario) => void serve(scenario),
  );

  check.property(
    "fits",
    {
      claim: "every batch fits into the slots and the cache",
      rule: [2, 3, 4],
      points: 24,
      runs: 60,
    },
    inputs.small,
    (scenario) => void new Server({ LlmScheduler }, scenario).run(),
  );

  check.property(
    "all-answered",
    {
      claim: "in batches that fit, every answer ends, even after a preemption",
      rule: [3, 4, 5],
      points: 16,
      runs: 200,
      once: inputs.pairs.map((scenario) => fc.constant(scenario)),
    },
    inputs.small,
    (scenario) => void serve(scenario),
  );

  check.vector(
    "no-starvation",
    {
      claim: "under a steady stream of requests, every batch fits and nobody starves",
      rule: [4, 5],
      points: 20,
    },
    inputs.streams,
    (stream) => void serve(inputs.scenarioOf(stream)),
  );

  check.vector(
    "throughput",
    {
      claim: "batches that fit clear a backlog four times as fast as static batching",
      rule: [4, 6],
      points: 25,
    },
    inputs.backlogs,
    (backlog) => {
      const scenario = inputs.backlogOf(backlog);
      const [steps, baseline] = [serve(scenario), staticSteps(scenario)];
      holds(
        4 * steps <= baseline,
        `the steps for 600 requests, for which static batching needs ${baseline}`,
        `at most ${Math.floor(baseline / 4)}`,
        `${steps}, which is ${(baseline / steps).toFixed(1)} times as fast`,
      );
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "changed arguments and other schedulers have no effect",
      rule: 8,
      polish: true,
      points: 3,
      runs: 10,
    },
    inputs.small.map((setup) => ({ setup, steps: Array.from({ length: 15 }, () => call("step")) })),
    {
      exports: { LlmScheduler },
      subject: (exports, setup) => {
        const server = new Server(exports, setup);
        return () => server.stepUnchecked();
      },
    },
  );

  const good = { cache: 100, slots: 1, prefill: 1 };
  const range = [1, 1e6] as const;
  check.throws(
    "bad-options",
    { claim: "an option out of range is a RangeError", rule: 8, polish: true, points: 2 },
    badOptions(
      "LlmScheduler",
      { cache: range, slots: range, prefill: range },
      (changes) => new LlmScheduler({ ...good, ...changes }),
    ),
  );

  check.refuses(
    "bad-request",
    {
      claim: "a request with a bad number is refused and never runs",
      rule: 8,
      polish: true,
      points: 2,
    },
    {
      given: () => new LlmScheduler(good),
      unchanged: (scheduler) => scheduler.step([]),
      RangeError: notIntegersIn(...range).flatMap((bad) => [
        call("submit", { id: 1, prompt: bad, limit: 1 }),
        call("submit", { id: 1, prompt: 1, limit: bad }),
      ]),
    },
  );
});
