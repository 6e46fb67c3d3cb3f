/** Resource limits for an attempt. */
export const LIMITS = {
  /** Time for the test runner to start, even on a busy machine. */
  bootMs: 60_000,
  /** Time for the attempt's module to load. */
  loadMs: 4_000,
  /** Added to a property's own limit, which is checked only between runs. */
  graceMs: 1_500,
  /** How long shrinking may stay silent. Longer than the harness's own backstop. */
  shrinkMs: 6_500,
  /** Time for the test runner to shut down after the last property. */
  teardownMs: 5_000,
  heapMb: 256,
  /** Resident memory, including everything off the heap. */
  rssMb: 512,
  outputBytes: 4 * 1024 * 1024,
} as const;
