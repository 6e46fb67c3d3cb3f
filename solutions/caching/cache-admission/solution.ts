import type { Title } from "../../../katas/caching/cache-admission/stub.ts";

/** Long enough for a key that deserves a place to be requested several times. */
const REQUESTS_PER_ENTRY = 10;

/*
 * Idea: count requests for all keys, cached or not, and halve the counts regularly so that the past fades.
 *
 * Cost: amortized O(1).
 * Invariant: the counts are positive and add up to at most two periods, which bounds the map.
 */
export class AdmissionPolicy {
  readonly #counts = new Map<string, number>();
  readonly #periodRequests: number;
  #requests = 0;

  constructor(capacity: number) {
    this.#periodRequests = REQUESTS_PER_ENTRY * capacity;
  }

  record(key: string): void {
    this.#counts.set(key, this.#countOf(key) + 1);
    this.#requests += 1;
    if (this.#requests % this.#periodRequests === 0) this.#halve();
  }

  admits(candidate: string, victim: string): boolean {
    return this.#countOf(candidate) > this.#countOf(victim);
  }

  #countOf(key: string): number {
    return this.#counts.get(key) ?? 0;
  }

  #halve(): void {
    for (const [key, count] of this.#counts) {
      if (count === 1) this.#counts.delete(key);
      else this.#counts.set(key, Math.floor(count / 2));
    }
  }
}

/*
 * Idea: each title is either skipped, or taken along with the best plan for the space that remains.
 *
 * Cost: O(n × capacityGb).
 * Invariant: rows[i][gb] is the most hits that the first i titles can serve from gb gigabytes.
 */
export function planFill(titles: readonly Title[], capacityGb: number): string[] {
  validate(titles, capacityGb);
  const rows = [new Float64Array(capacityGb + 1)];
  for (const { sizeGb, hits } of titles) {
    const without = rows.at(-1)!;
    const row = without.slice();
    for (let gb = sizeGb; gb <= capacityGb; gb += 1) {
      row[gb] = Math.max(without[gb]!, without[gb - sizeGb]! + hits);
    }
    rows.push(row);
  }
  const ids: string[] = [];
  let leftGb = capacityGb;
  for (let i = titles.length - 1; i >= 0; i -= 1) {
    if (rows[i + 1]![leftGb] === rows[i]![leftGb]) continue;
    ids.push(titles[i]!.id);
    leftGb -= titles[i]!.sizeGb;
  }
  return ids;
}

/** Takes titles by hits per gigabyte, unless one title alone does better. O(n log n). */
export function greedyFill(titles: readonly Title[], capacityGb: number): string[] {
  validate(titles, capacityGb);
  const ranked = titles.toSorted((a, b) => b.hits / b.sizeGb - a.hits / a.sizeGb);
  let plan = { ids: [] as string[], hits: 0 };
  let freeGb = capacityGb;
  for (const title of ranked) {
    if (title.sizeGb > freeGb) continue;
    plan.ids.push(title.id);
    plan.hits += title.hits;
    freeGb -= title.sizeGb;
  }
  for (const { id, sizeGb, hits } of titles) {
    if (sizeGb <= capacityGb && hits > plan.hits) plan = { ids: [id], hits };
  }
  return plan.ids;
}

function validate(titles: readonly Title[], capacityGb: number): void {
  const isAtLeast = (min: number, n: number): boolean => Number.isInteger(n) && n >= min;
  if (!isAtLeast(0, capacityGb)) throw new RangeError(`bad capacityGb: ${capacityGb}`);
  const seen = new Set<string>();
  for (const { id, sizeGb, hits } of titles) {
    if (!isAtLeast(1, sizeGb) || !isAtLeast(0, hits)) throw new RangeError(`bad title: ${id}`);
    if (seen.has(id)) throw new RangeError(`repeated ID: ${id}`);
    seen.add(id);
  }
}
