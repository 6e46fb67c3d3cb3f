import { expect, test } from "vitest";
import { zipfHitRate } from "./zipf-hits.ts";

/** Poisson reads of Zipf keys, against copies that last one unit of time after a miss. */
function simulate(readsPerTtl: number, keys: number): number {
  let seed = 1;
  const random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  const bounds: number[] = [];
  for (let key = 1; key <= keys; key += 1) bounds.push((bounds.at(-1) ?? 0) + 1 / key);
  const expiries = new Map<number, number>();
  const reads = 40_000;
  let [now, hits] = [0, 0];
  for (let read = 0; read < reads; read += 1) {
    now -= Math.log(random()) / readsPerTtl;
    const pick = random() * bounds.at(-1)!;
    const key = bounds.findIndex((bound) => bound >= pick);
    if (now < (expiries.get(key) ?? 0)) hits += 1;
    else expiries.set(key, now + 1);
  }
  return hits / reads;
}

test.each([
  [0.5, 1],
  [5, 20],
  [10, 500],
  [300, 500],
  [1_000, 50],
])("%d reads in a TTL, of %d keys, hit as often as in a simulation", (reads, keys) => {
  expect(Math.abs(zipfHitRate(reads, keys) - simulate(reads, keys))).toBeLessThan(0.01);
});

test("one key that is read nine times in a TTL misses once in ten", () => {
  expect(zipfHitRate(9, 1)).toBeCloseTo(0.9, 5);
});
