/**
 * Runs a task that Ctrl-C, SIGHUP or SIGTERM stops gracefully: the task gets an abort signal and
 * cleans up. A second Ctrl-C exits immediately.
 */
export async function untilInterrupted<T>(task: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const stop = (): void => controller.abort();
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  for (const name of signals) process.once(name, stop);
  try {
    return await task(controller.signal);
  } finally {
    for (const name of signals) process.removeListener(name, stop);
  }
}
