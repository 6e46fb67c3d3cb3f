/**
 * Each server's cumulative counts, and what `histogram_quantile(q, sum by (le) (…))` gives in
 * promtool 2.42. The first two rows are the worked examples of "Histograms and summaries".
 */

export const QUANTILES = [
  { q: 0.95, bounds: [100, 200, 300, 450], servers: [[0, 0, 100, 100, 100]], result: 295 },
  { q: 0.95, bounds: [100, 200, 300, 450], servers: [[0, 0, 0, 100, 100]], result: 442.5 },
  { q: 0.5, bounds: [1, 2], servers: [[2, 10, 10]], result: 1.375 },
  { q: 0.25, bounds: [2, 10], servers: [[4, 8, 8]], result: 1 },
  { q: 0.5, bounds: [1, 2, 3], servers: [[4, 4, 8, 8]], result: 1 },
  { q: 1, bounds: [1, 2, 3], servers: [[1, 4, 4, 4]], result: 2 },
  { q: 0.99, bounds: [1, 2], servers: [[1, 2, 9]], result: 2 },
  { q: 0.5, bounds: [1], servers: [[0, 0]], result: Number.NaN },
  {
    q: 0.99,
    bounds: [2, 10],
    servers: [
      [980, 980, 980],
      [0, 20, 20],
    ],
    result: 6,
  },
  // By hand: rank 3e9 is a quarter of the way from 2e9 to 6e9.
  {
    q: 0.5,
    bounds: [1, 2],
    servers: [
      [1e9, 3e9, 3e9],
      [1e9, 3e9, 3e9],
    ],
    result: 1.25,
  },
];
