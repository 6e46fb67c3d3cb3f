/** Scripts of calls for `job-scheduler`. They name tokens by position, because their form is free. */
import {
  arg,
  callAt,
  fail,
  scripts,
  stringify,
  type TimedCall,
  verbatim,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/concurrency/job-scheduler/stub.ts";

export type Setup = Omit<Stub.SchedulerOptions, "clock">;

const LATEST = { ...verbatim("latest token"), at: -1 };
const PREVIOUS = { ...verbatim("previous token"), at: -2 };
const FIRST = { ...verbatim("first token"), at: 0 };

export function withTokens(jobs: Stub.JobScheduler): object {
  const tokens: string[] = [];
  const tokenOf = ({ at }: { at: number }): string => tokens.at(at) ?? "no such token";
  return withSteps(jobs, {
    poll(): unknown {
      const lease = jobs.poll();
      if (!lease) return lease;
      const { token, jobId, scheduledForMs, attempt } = lease;
      if (typeof token !== "string" || tokens.includes(token))
        fail("the lease's token", "a new string", stringify(token));
      tokens.push(token);
      return { jobId, scheduledForMs, attempt };
    },
    heartbeat: (which: typeof FIRST) => jobs.heartbeat(tokenOf(which)),
    complete: (which: typeof FIRST) => jobs.complete(tokenOf(which)),
    fail: (which: typeof FIRST) => jobs.fail(tokenOf(which)),
  });
}

const id = arg.key(["a", "b", "c"]);
const token = [LATEST, LATEST, LATEST, PREVIOUS, FIRST];
const runAtMs = arg.instant([0, -3, 4, -25]);
const setup = { leaseMs: 10, retryMs: 4, maxAttempts: 2 };
const polls = (...instantsMs: number[]): TimedCall[] => instantsMs.map((ms) => callAt(ms, "poll"));
const times = <Item>(length: number, make: (i: number) => Item[]): Item[] =>
  Array.from({ length }, (_, i) => make(i)).flat();

export const mixed = scripts<Setup>({
  setup: {
    leaseMs: arg.integer(1, 1e10, [10, 4]),
    retryMs: arg.integer(0, 1e10, [4, 0, 1]),
    maxAttempts: arg.integer(1, 10, [2, 1, 3]),
  },
  maxSize: 300,
  writes: {
    add: [4, id, runAtMs, arg.optional(arg.integer(1, 1e10, [10, 7]))],
    poll: [8],
    complete: [2, token],
    fail: [2, token],
    heartbeat: [2, token],
    cancel: [1, id],
  },
  gapsMs: [0, 0, 0, 1, 3, 4, 10],
  stories: [
    {
      // 300 jobs are due together and run together, at the end of the clock's range.
      setup,
      steps: [
        callAt(0, "add", "last", 1e14),
        ...times(300, (i) => [callAt(0, "add", `job-${i}`, i % 3)]),
        ...times(300, () => polls(1e14 - 14)),
        callAt(1e14 - 5, "complete", FIRST),
        ...times(301, () => polls(1e14)),
      ],
    },
  ],
});

const tied = ["c", "a", "d", "b"].map((name) => callAt(0, "add", name, 5));
export const oneOffs = mixed.only("add", "poll", "complete", "cancel").with({
  setup: { leaseMs: [1_000] },
  writes: { add: [8, arg.key(), runAtMs] },
  stories: [{ setup, steps: [...tied, ...polls(5, 5, 5, 5)] }],
});

const started = [callAt(0, "add", "a", 0), ...polls(0)];
const twoStarted = [...started, callAt(1, "add", "b", 0), ...polls(1)];
const reports = (ms: number): TimedCall[] =>
  ["heartbeat", "complete", "fail"].map((method) => callAt(ms, method, FIRST));

export const leases = mixed.with({
  writes: { add: [4, id, runAtMs], heartbeat: [5, token] },
  stories: [
    // Each call is the first to run just before a deadline, or at it.
    ...[9, 10]
      .flatMap((ms) => [...reports(ms), callAt(ms, "cancel", "a"), callAt(ms, "add", "a", 0)])
      .map((step) => ({ setup: { ...setup, maxAttempts: 1 }, steps: [...started, step] })),
    // The first worker comes back while another has the job, or one with the same ID.
    ...reports(15).flatMap((late) =>
      [polls(14), [callAt(8, "cancel", "a"), callAt(8, "add", "a", 0), ...polls(8)]].map((it) => ({
        setup,
        steps: [...started, ...it, late, callAt(15, "complete", LATEST)],
      })),
    ),
    // A heartbeat moves the first lease behind the second.
    { setup, steps: [...twoStarted, callAt(3, "heartbeat", FIRST), ...polls(15, 16, 17)] },
    // Of three leases, the first is completed and the second expires.
    {
      setup,
      steps: [
        ...twoStarted,
        callAt(2, "add", "c", 0),
        ...polls(2),
        callAt(3, "complete", FIRST),
        callAt(11, "complete", PREVIOUS),
      ],
    },
    // One of two leases is renewed, early or late, and each is used around its deadline.
    ...[10, 1e10].flatMap((leaseMs) =>
      [2, leaseMs - 1].flatMap((renewedMs) =>
        [FIRST, LATEST].flatMap((renewed) =>
          [0, 1, renewedMs - 1, renewedMs].map((lateMs) => ({
            setup: { ...setup, leaseMs },
            steps: [
              ...twoStarted,
              callAt(renewedMs, "heartbeat", renewed),
              ...[LATEST, FIRST].map((it) => callAt(leaseMs + lateMs, "complete", it)),
            ],
          })),
        ),
      ),
    ),
  ],
});

export const retries = mixed.only("add", "poll", "fail").with({
  setup: { maxAttempts: [2, 3, 5] },
  writes: { add: [2, id, runAtMs] },
  stories: [
    // The lease expires at 10, so the retry is due at 14. When that expires too, the job is removed.
    { setup, steps: [...started, ...polls(13, 14, 100)] },
    // Ten attempts fail. Each retry is polled just before its doubled wait ends, and when it ends.
    ...[4, 1e10].map((retryMs) => ({
      setup: { ...setup, retryMs, maxAttempts: 10 },
      steps: [
        ...started,
        ...times(10, (i) => {
          const dueMs = retryMs * (2 ** (i + 1) - 1);
          return [callAt(retryMs * (2 ** i - 1), "fail", LATEST), ...polls(dueMs - 1, dueMs)];
        }),
      ],
    })),
  ],
});

const everyTen = callAt(0, "add", "a", 3, 10);
export const recurring = mixed.with({
  writes: { add: [2, id, runAtMs, [10, 7]], complete: [5, token], cancel: [0] },
  stories: [
    // A run that starts late and ends at 6 does not move the next slot from 13.
    { setup, steps: [everyTen, ...polls(4), callAt(6, "complete", LATEST), ...polls(12, 13)] },
    // A run that ends exactly at a slot skips that slot.
    { setup, steps: [everyTen, ...polls(4), callAt(13, "complete", LATEST), ...polls(13, 23)] },
    // Both attempts expire, the second at 27, and the job starts a new run at the next slot.
    { setup, steps: [everyTen, ...polls(3, 17, 32, 33)] },
  ],
});

export const outages = recurring.with({
  gapsMs: [0, 0, 0, 1, 35],
  stories: [
    // Five missed slots become one run, and then the schedule continues.
    { setup, steps: [everyTen, ...polls(45), callAt(45, "complete", LATEST), ...polls(45, 53)] },
    // A retry keeps the slot of its run, although later slots have passed.
    { setup, steps: [everyTen, ...polls(45, 99)] },
    // The same with the longest period, and a thousand missed slots before each poll.
    { setup, steps: [callAt(0, "add", "a", 3, 1e10), ...polls(1e13, 2e13)] },
  ],
});
