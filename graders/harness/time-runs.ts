import { withGuard } from "./ambient-guard.ts";
import type { Guard } from "./runner.ts";

interface TimedRun {
  readonly ms: number;
  readonly input: unknown;
}

/**
 * A guard that times each run. The slowest may be one that is still pending: an async run is
 * interrupted when its property runs out of time.
 */
export function timeRuns(now: () => number): { guard: Guard; slowest: () => TimedRun } {
  let longest: TimedRun = { ms: -1, input: undefined };
  let pending: { readonly startedMs: number; readonly input: unknown } | undefined;
  const slowest = (): TimedRun => {
    if (pending === undefined) return longest;
    const ms = now() - pending.startedMs;
    return ms > longest.ms ? { ms, input: pending.input } : longest;
  };
  const finish = (): void => {
    longest = slowest();
    pending = undefined;
  };
  const guard: Guard = (body, input) => {
    pending = { startedMs: now(), input };
    const result = withGuard(body);
    if (result instanceof Promise) return result.finally(finish) as typeof result;
    finish();
    return result;
  };
  return { guard, slowest };
}
