import type { Box } from "../../model/design.ts";
import { timerIn } from "./block-labels.ts";
import type { Call, Diagram } from "./call.ts";

/**
 * Splits a diagram of background jobs at each `loop every …` that starts a job of its own. Sharing a diagram, or a
 * store, does not make one timer trigger another.
 */
export function splitAtTimers(diagram: Diagram): Diagram[] {
  const { request, calls, notes } = diagram;
  if (request !== undefined || calls[0] === undefined || timerOf(calls[0]) === undefined)
    return [diagram];
  const jobs: { line: number; calls: Call[] }[] = [{ line: diagram.line, calls: [] }];
  const called = new Set<Box>();
  for (const [at, call] of calls.entries()) {
    const timer = timerOf(call);
    const previous = calls[at - 1];
    const isNewTimer = previous !== undefined && timer !== undefined && timer !== timerOf(previous);
    // One server's timers share its memory: the first may read what the second writes.
    const isOtherServer = jobs.at(-1)?.calls.every(({ from }) => from !== call.from) === true;
    if (isNewTimer && isOtherServer && startsByItself(call, called)) {
      jobs.push({ line: timer, calls: [] });
      called.clear();
    }
    jobs.at(-1)?.calls.push(call);
    if (call.arrow !== "dotted" && call.from !== call.to) called.add(call.to);
  }
  return jobs.map((job, at) => {
    const [start, end] = [at === 0 ? 0 : job.line, jobs[at + 1]?.line ?? Infinity];
    return { request, ...job, notes: notes.filter(({ line }) => line >= start && line < end) };
  });
}

/** The line of the outermost block around a call, if that block is a timer. */
function timerOf({ frames }: Call): number | undefined {
  return timerIn(frames.slice(0, 1))?.line;
}

/** Whether a server makes this call without having been called, and not to fetch the messages of an earlier step. */
function startsByItself({ from, to }: Call, called: ReadonlySet<Box>): boolean {
  const isPull = to.capacity.role === "broker" && called.has(to);
  return from.capacity.role === "logic" && !called.has(from) && !isPull;
}
