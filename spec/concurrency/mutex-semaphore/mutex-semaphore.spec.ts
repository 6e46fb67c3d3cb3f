/** Properties of `mutex-semaphore`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  construct,
  defineSpec,
  drainMicrotasks,
  equal,
  longScripts,
  notIntegersIn,
  type Script,
} from "kata/harness";
import { play } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/concurrency/mutex-semaphore/stub.ts";
import { judgeScript, scriptsOf, type Setup, type Step, steps } from "./scripts.ts";

const acquires = steps("acquire");
const tries = steps("tryAcquire");
const releases = steps("release");
const settles = steps("advance");
const advances = steps("advance", { seconds: [1, 0, 0, 2] });
const impatient = steps("acquire", {
  seconds: [1, 2, undefined, undefined, 0],
  signal: [undefined, undefined, "live", "live", "live", "aborted"],
});
const everything = [
  acquires,
  impatient,
  impatient,
  tries,
  releases,
  releases,
  steps("abort"),
  advances,
  advances,
];

defineSpec<typeof Stub>("mutex-semaphore", (subject, check) => {
  const { Mutex, Semaphore, TimeoutError } = subject;
  const matchesModel = async (script: Script<Setup, Step>): Promise<void> => {
    await judgeScript(subject, script);
  };

  check.property(
    "never-over",
    {
      claim: "permits are taken at the moment of the grant, and never too many",
      rule: [1, 3],
      points: 20,
      runs: 60,
    },
    scriptsOf([1, 2, 3], acquires, releases, settles),
    matchesModel,
  );

  check.property(
    "fifo",
    {
      claim: "nobody overtakes a waiter, and a release grants all that fit",
      rule: [2, 3],
      points: 20,
      once: [
        fc.constant<Script<Setup, Step>>({
          setup: 300,
          steps: [
            { does: "tryAcquire", n: 299 },
            ...Array.from({ length: 310 }, (): Step => ({ does: "acquire", n: 0 })),
            { does: "release", n: 0 },
          ],
        }),
      ],
    },
    scriptsOf([3, 4], acquires, acquires, tries, releases, releases, settles),
    matchesModel,
  );

  check.property(
    "release-once",
    { claim: "releasing again does nothing", rule: 3, points: 8, runs: 50 },
    scriptsOf([1, 2], tries, acquires, releases, steps("release again"), settles),
    matchesModel,
  );

  check.property(
    "timeout-and-abort",
    {
      claim: "a waiter that gives up holds nothing, leaves nothing and lets the next in",
      rule: [4, 5, 6, 7],
      points: 27,
      runs: 150,
      once: [
        longScripts(scriptsOf([3], ...everything, releases), 500),
        // The head gives up, and the request behind it fits.
        ...[{ seconds: 1 }, { signal: "live" as const }].map((patience) =>
          fc.constant<Script<Setup, Step>>({
            setup: 2,
            steps: [
              { does: "tryAcquire", n: 0 },
              { does: "acquire", n: 1, ...patience },
              { does: "acquire", n: 0 },
              { does: "abort", n: 0 },
              { does: "advance", n: 0, seconds: 1 },
            ],
          }),
        ),
        fc.constant<Script<Setup, Step>>({
          setup: 1,
          steps: [
            { does: "tryAcquire", n: 0 },
            { does: "acquire", n: 0 },
            { does: "acquire", n: 0, seconds: 5_000_000 },
            { does: "advance", n: 0, seconds: 5_000_000 },
          ],
        }),
      ],
    },
    scriptsOf([3, 2, 4], ...everything),
    matchesModel,
  );

  check.property(
    "mutex",
    { claim: "a mutex behaves like a semaphore with one permit", rule: 8, points: 8, runs: 50 },
    scriptsOf(["mutex"], ...everything),
    matchesModel,
  );

  check.property(
    "run-passes-results",
    {
      claim: "tasks run one at a time and in order, and each caller gets its own outcome",
      rule: 9,
      points: 10,
      runs: 50,
    },
    fc.array(
      fc.constantFrom("returns", "throws", "resolves", "rejects", "is aborted", "has no time"),
      { minLength: 1 },
    ),
    async (tasks) => {
      await play(async ({ scheduler, calls, idle }) => {
        const mutex = new Mutex({ scheduler });
        const release = mutex.tryAcquire()!;
        const log: string[] = [];
        const expected = { log: [] as string[], outcomes: [] as string[] };
        for (const [i, does] of tasks.entries()) {
          const end = (): number => {
            log.push(`${i} ends`);
            if (does === "throws" || does === "rejects") throw new Error(`task ${i}`);
            return i;
          };
          const task = (): number | Promise<number> => {
            log.push(`${i} starts`);
            if (does === "returns" || does === "throws") return end();
            return new Promise<void>((wake) => scheduler.after(10, wake)).then(end);
          };
          const options =
            does === "is aborted"
              ? { signal: AbortSignal.abort(new Error(`signal ${i}`)) }
              : does === "has no time"
                ? { timeoutMs: 1 }
                : undefined;
          void calls.start(`task ${i}, which ${does}`, () => mutex.run(task, options));
          if (options === undefined) expected.log.push(`${i} starts`, `${i} ends`);
          const failure = {
            throws: `task ${i}`,
            rejects: `task ${i}`,
            "is aborted": `signal ${i}`,
            "has no time": "TimeoutError",
          };
          expected.outcomes.push(
            does === "returns" || does === "resolves" ? `returned ${i}` : `threw ${failure[does]}`,
          );
        }
        await scheduler.advance(5);
        release();
        await idle();
        const outcomes = calls.all.map(
          ({ state, value, error }) =>
            `${state} ${error instanceof TimeoutError ? "TimeoutError" : error instanceof Error ? error.message : String(value)}`,
        );
        equal(
          { log, outcomes },
          expected,
          "the tasks, queued behind a holder that releases at 5 ms",
        );
        equal(mutex.locked, false, "locked after all tasks");
      });
    },
  );

  const unchanged = ({ available, waiting }: Stub.Semaphore): object => ({ available, waiting });
  check.rejects(
    "bad-input",
    { claim: "a bad call on a semaphore of 2 is refused, and takes nothing", rule: 10, points: 4 },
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
    { claim: "locks share nothing, and do not read their options later", rule: 11, points: 3 },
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
