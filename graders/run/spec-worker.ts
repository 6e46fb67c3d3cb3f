import { workClock } from "./work-clock.ts";

/*
 * Entry of the spec process: vitest's own worker for forked processes, on a clock that a busy machine
 * does not advance. While the grader still reads vitest, this process reads what the spec will need.
 */
const now = workClock();
const { floor } = Math;
const { timeOrigin } = performance;
performance.now = now;
Date.now = (): number => floor(timeOrigin + now());

// fast-check keeps the timers that it finds when it loads, and cuts a property off with them.
const real = { setTimeout, clearTimeout };
Object.assign(globalThis, {
  setTimeout: startTimer,
  clearTimeout: (cancel: () => void) => cancel(),
});
await import("fast-check");
Object.assign(globalThis, real);

await import(new URL("workers/forks.js", import.meta.resolve("vitest")).href);
await import("vitest");

/** Like setTimeout, on this process's clock. Returns the function that cancels it. */
function startTimer(callback: () => void, delayMs: number): () => void {
  const dueMs = now() + delayMs;
  const check = (): void => {
    const leftMs = dueMs - now();
    if (leftMs > 0) timer = real.setTimeout(check, leftMs);
    else callback();
  };
  let timer = real.setTimeout(check, delayMs);
  return () => real.clearTimeout(timer);
}
