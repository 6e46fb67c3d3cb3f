import { workClock } from "./work-clock.ts";

/*
 * Entry point of the spec process: runs a spec on a clock that stops while the process waits for a
 * core.
 */
const now = workClock();
const { floor } = Math;
const { timeOrigin } = performance;
performance.now = now;
Date.now = (): number => floor(timeOrigin + now());

// fast-check captures the timer functions when it loads, and uses them to time out a property.
const real = { setTimeout, clearTimeout };
Object.assign(globalThis, {
  setTimeout: startTimer,
  clearTimeout: (cancel: () => void) => cancel(),
});
await import("fast-check");
Object.assign(globalThis, real);

// The process lives as long as its grader, so a promise that never settles runs into a deadline.
// oxlint-disable-next-line no-restricted-properties -- captured before the attempt can replace it
const exit = process.exit.bind(process);
const graderPid = process.ppid;
setInterval(() => process.ppid === graderPid || exit(1), 1_000);

const { runSpecJob } = await import("./spec-runner.ts");
await runSpecJob();

/** Like setTimeout, on this process's clock. Returns the function that cancels it. */
function startTimer(callback: () => void, delayMs: number): () => void {
  const dueMs = now() + delayMs;
  const check = (): void => {
    const remainingMs = dueMs - now();
    if (remainingMs > 0) timer = real.setTimeout(check, remainingMs);
    else callback();
  };
  let timer = real.setTimeout(check, delayMs);
  return () => real.clearTimeout(timer);
}
