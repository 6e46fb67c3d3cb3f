/**
 * Makes the harness and fast-check read their time limits from `now`, a clock that stops while the
 * worker waits for a core. Call it before either of them loads.
 */
export async function runOnClock(now: () => number): Promise<void> {
  const { floor } = Math;
  const { timeOrigin } = performance;
  performance.now = now;
  Date.now = (): number => floor(timeOrigin + now());

  const real = { setTimeout, clearTimeout };
  const { setTimeout: start, clearTimeout: stop } = real;
  /** Like setTimeout, but it returns the function that cancels it. */
  const startTimer = (callback: () => void, delayMs: number): (() => void) => {
    const dueMs = now() + delayMs;
    const check = (): void => {
      const remainingMs = dueMs - now();
      if (remainingMs > 0) timer = start(check, remainingMs);
      else callback();
    };
    let timer = start(check, delayMs);
    return () => stop(timer);
  };
  // fast-check captures the timer functions when it loads, and uses them to time out a property.
  Object.assign(globalThis, {
    setTimeout: startTimer,
    clearTimeout: (cancel: () => void) => cancel(),
  });
  await import("fast-check");
  Object.assign(globalThis, real);
}
