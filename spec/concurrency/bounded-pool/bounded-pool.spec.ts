/** Judges `bounded-pool` by the rules in katas/concurrency/bounded-pool/README.md. */
import fc from "fast-check";
import { defineSpec, drainMicrotasks, equal, fail, notIntegersIn } from "kata/harness";
import { picks, play } from "kata/harness/async";
import type * as Stub from "../../../katas/concurrency/bounded-pool/stub.ts";
import { valueCases, growthCases, errorCases, closingCases } from "./cases.ts";
import { type Job, playJob } from "./job.ts";
import { inOrder, leavesNothing, pullsLazily, staysFull, stops } from "./laws.ts";

const jobs = (kinds: string[], ...sources: Job["source"][]): fc.Arbitrary<Job> =>
  fc.record({
    limit: fc.integer({ min: 1, max: 4 }),
    source: fc.constantFrom(...sources),
    tasks: fc.array(fc.constantFrom(...kinds), { maxLength: 9 }),
    order: picks(4, 9),
  });
const large = (limit: number, length: number, kind: string): fc.Arbitrary<Job> =>
  fc.constant({ limit, source: "generator", tasks: Array.from({ length }, () => kind), order: [] });
const good = ["resolves", "resolves", "resolves", "returns"];
const succeeding = jobs(good, "generator", "array");
const failing = jobs(
  [...good, "rejects", "rejects", "throws", "rejects with undefined"],
  "generator",
  "array",
  "generator that throws at its end",
);

defineSpec<typeof Stub>("bounded-pool", ({ mapLimit }, check) => {
  check.property(
    "stays-full",
    {
      claim: "at most limit tasks run, and no slot is idle while items are left",
      rule: 1,
      points: 24,
      once: [large(1_000, 1_010, "resolves")],
    },
    succeeding,
    async (job) => await playJob(mapLimit, job, staysFull),
  );

  check.property(
    "results-in-order",
    {
      claim: "each item is mapped once, and the results are in the order of the items",
      rule: 2,
      points: 18,
      cases: valueCases({ mapLimit }),
      once: [large(2, 12_000, "returns")],
    },
    succeeding,
    async (job) => await playJob(mapLimit, job, inOrder),
  );

  check.property(
    "pulls-lazily",
    {
      claim: "an item is pulled only when its task can start",
      rule: 3,
      points: 14,
      runs: 40,
      cases: growthCases({ mapLimit }),
    },
    jobs(good, "generator"),
    async (job) => await playJob(mapLimit, job, pullsLazily),
  );

  check.property(
    "stops-on-failure",
    {
      claim: "nothing starts after a failure, and the first error is passed on",
      rule: 4,
      points: 19,
      runs: 150,
      cases: errorCases({ mapLimit }),
      once: [large(300, 300, "rejects")],
    },
    failing,
    async (job) => await playJob(mapLimit, job, stops),
  );

  check.property(
    "leaves-nothing",
    {
      claim: "when the call settles, no task runs and the source is closed",
      rule: 5,
      points: 14,
      cases: closingCases({ mapLimit }),
    },
    failing,
    async (job) => await playJob(mapLimit, job, leavesNothing),
  );

  check.vector(
    "nested-calls",
    { claim: "a task can call mapLimit itself, which has slots of its own", rule: 6, points: 6 },
    [{ limit: 1 }, { limit: 2 }],
    async ({ limit }) => {
      await play(async ({ calls }) => {
        let innerTasks = 0;
        const inner = (row: number) =>
          mapLimit([1, 2], limit, (column) => ((innerTasks += 1), row + column));
        void calls.start("the outer call", () => mapLimit([10, 20], limit, inner));
        await drainMicrotasks();
        if (innerTasks === 0 && calls.pending.length > 0)
          fail(
            "the inner tasks",
            "they run",
            "a deadlock: outer task 0 waits for its inner tasks, which wait for its slot",
          );
        equal(
          calls.all[0]!.value,
          [
            [11, 12],
            [21, 22],
          ],
          "the sums of [10, 20] and [1, 2]",
        );
      });
    },
  );

  check.vector(
    "bad-input",
    { claim: "a bad limit is refused before any task starts", rule: 7, points: 5, polish: true },
    notIntegersIn(1, Infinity).map((limit) => ({ limit })),
    async ({ limit }) => {
      let started = 0;
      const { all } = await play(({ calls }) => {
        void calls.start("mapLimit", () => mapLimit([1], limit, () => (started += 1)));
      });
      equal(
        (all[0]!.error as Error | undefined)?.name,
        "RangeError",
        `the error for a limit of ${limit}`,
      );
      equal(started, 0, "tasks started");
    },
  );
});
