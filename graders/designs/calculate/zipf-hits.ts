const EULER_GAMMA = 0.577_215_664_9;

/**
 * The share of reads that hit a cache whose copies expire a fixed time after a miss has filled them.
 *
 * A key that gets `r` Poisson reads in a TTL hits with probability `r / (1 + r)` (Jung, Berger and
 * Balakrishnan, "Modeling TTL-based Internet caches", 2003). Key `i` gets `x / i` reads (Zipf, exponent 1),
 * and the sum over all keys telescopes into harmonic numbers.
 */
export function zipfHitRate(readsPerTtl: number, keys: number): number {
  if (readsPerTtl === Infinity) return 1;
  if (readsPerTtl <= 0) return 0;
  const all = harmonic(keys);
  const x = readsPerTtl / all;
  return Math.max(0, 1 - (harmonic(keys + x) - harmonic(x)) / all);
}

/** `1 + 1/2 + … + 1/n`, for any real `n` from 0 on. */
function harmonic(n: number): number {
  if (n < 10) return harmonic(n + 1) - 1 / (n + 1);
  return Math.log(n) + EULER_GAMMA + 1 / (2 * n) - 1 / (12 * n * n);
}
