/** @design A count-min sketch, one row of linked plans, and a greedy plan that stops at the first misfit. */
import { hash32 } from "kata/kit";
import type { Title } from "../../../../katas/caching/cache-admission/stub.ts";

const ROWS = [0, 1, 2, 3];

export class AdmissionPolicy {
  readonly #width: number;
  #counters: Uint8Array;
  #requests = 0;

  constructor(capacity: number) {
    this.#width = 4 * capacity;
    this.#counters = new Uint8Array(ROWS.length * this.#width);
  }

  record(key: string): void {
    for (const cell of this.#cellsOf(key)) {
      this.#counters[cell] = Math.min(15, this.#counters[cell]! + 1);
    }
    this.#requests += 1;
    if (this.#requests % (3 * this.#width) === 0) {
      this.#counters = this.#counters.map((count) => count >> 1);
    }
  }

  admits(candidate: string, victim: string): boolean {
    return this.#estimate(candidate) > this.#estimate(victim);
  }

  #estimate(key: string): number {
    return Math.min(...this.#cellsOf(key).map((cell) => this.#counters[cell]!));
  }

  #cellsOf(key: string): number[] {
    return ROWS.map((row) => row * this.#width + (hash32(key, row) % this.#width));
  }
}

interface Plan {
  id: string;
  hits: number;
  rest: Plan | undefined;
}

function fitting(titles: readonly Title[], capacityGb: number): Title[] {
  const counts = [capacityGb, ...titles.flatMap(({ sizeGb, hits }) => [sizeGb - 1, hits])];
  if (
    counts.some((n) => n < 0 || n % 1 !== 0) ||
    new Set(titles.map(({ id }) => id)).size < titles.length
  )
    throw new RangeError("bad input");
  return titles.filter(({ sizeGb }) => sizeGb <= capacityGb);
}

export function planFill(titles: readonly Title[], capacityGb: number): string[] {
  const best = new Map<number, Plan>();
  for (const title of fitting(titles, capacityGb)) {
    for (let gb = capacityGb; gb >= title.sizeGb; gb -= 1) {
      const rest = best.get(gb - title.sizeGb);
      const hits = title.hits + (rest?.hits ?? 0);
      if (hits >= (best.get(gb)?.hits ?? 0)) best.set(gb, { id: title.id, hits, rest });
    }
  }
  const ids: string[] = [];
  for (let plan = best.get(capacityGb); plan; plan = plan.rest) ids.push(plan.id);
  return ids;
}

export function greedyFill(titles: readonly Title[], capacityGb: number): string[] {
  const ranked = fitting(titles, capacityGb).sort((a, b) => b.hits * a.sizeGb - a.hits * b.sizeGb);
  let usedGb = 0;
  const prefix = ranked.filter(({ sizeGb }) => (usedGb += sizeGb) <= capacityGb);
  const next = ranked[prefix.length];
  const prefixHits = prefix.reduce((sum, { hits }) => sum + hits, 0);
  return next && next.hits > prefixHits ? [next.id] : prefix.map(({ id }) => id);
}
