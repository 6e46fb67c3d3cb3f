import { coreShare } from "./core-share.ts";
import { processTree, threadTimes, type ThreadTime } from "./proc-files.ts";

const TICK_MS = 100;
/** However busy the machine is, a deadline is put off by no more than this. */
const MAX_DELAY_MS = 240_000;
/** Every probe holds up the grader, so there are few. */
const PROBE_EVERY_MS = 2_000;

/**
 * How a deadline was missed. `measured`: the process could run for all of its time. `estimated`: it
 * probably could, but this system does not say. `starved`: the machine never gave it its time.
 */
export type Missed = "measured" | "estimated" | "starved";

export type ThreadTimes = ReadonlyMap<string, ThreadTime>;

/** What a deadline asks of the system. */
export interface Scheduling {
  /** The threads of the process; none where the system does not report them. */
  readonly own: () => ThreadTimes;
  /** The threads of the grader, which serves the process its modules and reads its records. */
  readonly grader: () => ThreadTimes;
  readonly coreShare: () => number;
}

export function schedulingOf(pid: number | undefined): Scheduling {
  return {
    own: () => threadTimes(pid === undefined ? [] : processTree(pid)),
    grader: () => threadTimes([process.pid]),
    coreShare,
  };
}

/**
 * Calls `onMissed` once a process has had `limitMs` in which it could run: time spent waiting for a core
 * does not count, and time asleep does. Returns a function that cancels it.
 */
export function startDeadline(
  limitMs: number,
  scheduling: Scheduling,
  onMissed: (how: Missed) => void,
): () => void {
  // Counted in ticks, so time in which the grader itself was suspended does not count either.
  let elapsedMs = 0;
  let judge: Judge | undefined;
  const timer = setInterval(() => {
    elapsedMs += TICK_MS;
    // Most deadlines are replaced before their first tick, and never read anything.
    judge ??= measuring(limitMs, scheduling) ?? estimating(limitMs, scheduling);
    if (elapsedMs < limitMs) return;
    const how = judge(elapsedMs) ?? (elapsedMs >= limitMs + MAX_DELAY_MS ? "starved" : undefined);
    if (how === undefined) return;
    clearInterval(timer);
    onMissed(how);
  }, TICK_MS);
  return () => clearInterval(timer);
}

type Judge = (elapsedMs: number) => Missed | undefined;

function measuring(limitMs: number, { own, grader }: Scheduling): Judge | undefined {
  const start = { own: own(), grader: grader() };
  if (start.own.size === 0) return undefined;
  return (elapsedMs) => {
    const threads = since(start.own, own());
    // The waits of several threads overlap, so their sum is too high. A loop shows in its run time.
    const waitedMs = [...threads, ...since(start.grader, grader())].reduce(
      (sum, { waitMs }) => sum + waitMs,
      0,
    );
    const couldRunMs = Math.max(
      elapsedMs - TICK_MS - waitedMs,
      ...threads.map(({ runMs }) => runMs),
    );
    return couldRunMs >= limitMs ? "measured" : undefined;
  };
}

/** Assumes that the process got the same share of a core as the grader gets. */
function estimating(limitMs: number, { coreShare }: Scheduling): Judge {
  let probedAtMs = 0;
  let couldRunMs = 0;
  return (elapsedMs) => {
    if (probedAtMs > 0 && elapsedMs - probedAtMs < PROBE_EVERY_MS) return undefined;
    couldRunMs += (elapsedMs - probedAtMs) * coreShare();
    probedAtMs = elapsedMs;
    return couldRunMs >= limitMs ? "estimated" : undefined;
  };
}

function since(before: ThreadTimes, now: ThreadTimes): ThreadTime[] {
  return [...now].map(([thread, { runMs, waitMs }]) => ({
    runMs: runMs - (before.get(thread)?.runMs ?? 0),
    waitMs: waitMs - (before.get(thread)?.waitMs ?? 0),
  }));
}
