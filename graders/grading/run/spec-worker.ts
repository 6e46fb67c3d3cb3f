import { workClock } from "./work-clock.ts";

/*
 * Entry point of the spec process: vitest's fork worker, on a clock that stops while the process
 * waits for a core. It preloads what the spec needs while the grader is still loading vitest.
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

await import(new URL("workers/forks.js", import.meta.resolve("vitest")).href);
await import("vitest");
await Promise.all([import("../../harness/check.ts"), import("../../harness/async/index.ts")]);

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
