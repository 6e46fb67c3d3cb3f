/** Judges `mutex-semaphore` by the rules in katas/concurrency/mutex-semaphore/README.md. */
import {
  call,
  construct,
  defineSpec,
  drainMicrotasks,
  equal,
  notIntegersIn,
  within,
} from "kata/harness";
import { asyncSystem, play, type Referee } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/concurrency/mutex-semaphore/stub.ts";
import { crowdCases, reasonCases, grantCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveMutex, NaiveSemaphore } from "./model.ts";
import { openMutex, openSemaphore } from "./system.ts";

const noLeaks: Referee<object> =
  () =>
  ({ requests, timers, listeners }) => {
    const waiting = requests
      .filter(({ state }) => state === "pending")
      .map(({ args }) => args.at(-1) as inputs.Patience);
    within(
      timers,
      0,
      waiting.filter(({ timeoutMs }) => timeoutMs).length,
      "timers that are still set",
    );
    for (const [name, count] of listeners) {
      if (!waiting.some(({ signal }) => signal === name))
        equal(count, 0, `listeners on signal "${name}", which no waiter has`);
    }
  };

defineSpec<typeof Stub>("mutex-semaphore", ({ Mutex, Semaphore, TimeoutError }, check) => {
  const subject = { Mutex, Semaphore, TimeoutError };
  const naive = { Mutex: NaiveMutex, Semaphore: NaiveSemaphore };
  const [semaphore, mutex] = [asyncSystem(subject, openSemaphore), asyncSystem(subject, openMutex)];
  const atOnce = asyncSystem(subject, (it, setup: inputs.Setup, t) =>
    openSemaphore(it, setup, t, { looksAtOnce: true }),
  );
  const likeNaive = semaphore.against(naive);

  check.timeline(
    "matches-model",
    {
      claim: "the semaphore behaves like a count of permits and a plain queue",
      rule: [1, 2, 3, 4, 5, 6],
      points: 15,
      runs: 15,
    },
    inputs.mixed,
    likeNaive,
  );

  check.timeline(
    "never-over",
    {
      claim: "permits are taken at the moment of the grant, and never too many",
      rule: [1, 3],
      points: 15,
      runs: 10,
    },
    inputs.handovers,
    atOnce.against(naive),
  );

  check.timeline(
    "fifo",
    {
      claim: "nobody overtakes a waiter, and a release grants all that fit",
      rule: [2, 3],
      points: 17,
      runs: 10,
      cases: crowdCases({ Semaphore }),
    },
    inputs.queues,
    likeNaive,
  );

  check.timeline(
    "release-once",
    { claim: "releasing again does nothing", rule: 3, points: 7, runs: 8 },
    inputs.repeats,
    likeNaive,
  );

  check.timeline(
    "timeout-and-abort",
    {
      claim: "a waiter that gives up holds nothing, leaves nothing and lets the next in",
      rule: [4, 5, 6, 7],
      points: 21,
      runs: 25,
      cases: reasonCases({ Semaphore }),
    },
    inputs.impatient,
    semaphore.against(naive, noLeaks),
  );

  check.timeline(
    "mutex",
    { claim: "a mutex behaves like a semaphore with one permit", rule: 8, points: 8, runs: 10 },
    inputs.locks,
    mutex.against(naive, noLeaks),
  );

  check.timeline(
    "run-passes-results",
    {
      claim: "tasks run one at a time and in order, and each caller gets its own outcome",
      rule: 9,
      points: 10,
      runs: 12,
      cases: grantCases({ Mutex }),
    },
    inputs.runs,
    mutex.against(naive),
  );

  const unchanged = ({ available, waiting }: Stub.Semaphore): object => ({ available, waiting });
  check.rejects(
    "bad-input",
    {
      claim: "a bad call on a semaphore of 2 is refused, and takes nothing",
      rule: 10,
      points: 4,
      polish: true,
    },
    {
      given: () => subject,
      RangeError: notIntegersIn(1, Infinity).map((permits) => construct("Semaphore", permits)),
    },
    {
      given: () => new Semaphore(2, { scheduler: new VirtualScheduler(drainMicrotasks) }),
      unchanged,
      RangeError: [
        ...notIntegersIn(1, 2).flatMap((n) => [call("acquire", n), call("tryAcquire", n)]),
        ...notIntegersIn(0, Infinity).map((timeoutMs) => call("acquire", 1, { timeoutMs })),
      ],
    },
    {
      given: () => new Semaphore(2),
      unchanged,
      TypeError: [0, 10].map((timeoutMs) => call("acquire", 1, { timeoutMs })),
    },
  );

  check.vector(
    "isolation",
    {
      claim: "locks share nothing, and do not read their options later",
      rule: 11,
      points: 3,
      polish: true,
    },
    (["Mutex", "Semaphore"] as const).flatMap((kind) =>
      ["a second lock is released", "the options are reused"].map((meanwhile) => ({
        kind,
        meanwhile,
      })),
    ),
    async ({ kind, meanwhile }) => {
      await play(async ({ scheduler, calls }) => {
        const open = (it?: Stub.LockOptions) =>
          kind === "Mutex" ? new Mutex(it) : new Semaphore(1, it);
        const [settings, controller] = [{ scheduler }, new AbortController()];
        const [lock, other] = [open(settings), open()];
        const isReused = meanwhile === "the options are reused";
        if (isReused) Object.assign(settings, { scheduler: undefined });
        lock.tryAcquire();
        const release = other.tryAcquire();
        equal(typeof release, "function", "the type of tryAcquire() on a second lock");
        const options = { timeoutMs: 10, signal: controller.signal };
        void calls.start("acquire on the first lock", () =>
          lock instanceof Mutex ? lock.acquire(options) : lock.acquire(1, options),
        );
        if (isReused) Object.assign(options, { timeoutMs: 1, signal: AbortSignal.abort("wrong") });
        else release!();
        await scheduler.advance(5);
        controller.abort("right");
        await scheduler.advance(0);
        equal(calls.all[0]!.error, "right", "the reason with which the waiter rejects");
      });
    },
  );
});
