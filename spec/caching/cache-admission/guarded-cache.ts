import type * as Stub from "../../../katas/caching/cache-admission/stub.ts";

/** An LRU cache that asks a policy before it evicts. */
export class GuardedCache {
  readonly #policy: Stub.AdmissionPolicy;
  readonly #capacity: number;
  readonly #keys = new Set<string>();
  #scanned = 0;

  constructor(policy: Stub.AdmissionPolicy, capacity: number) {
    this.#policy = policy;
    this.#capacity = capacity;
  }

  /** Fills the cache with keys that never return. */
  fill(): void {
    while (this.#keys.size < this.#capacity) this.#request(`page/${this.#scanned++}`);
  }

  /** Plays the traffic of rule 2 in whole rounds. Returns the percentage of hot requests that hit. */
  play(hotPrefix: string, scannedPerHot: number, minRequests: number): number {
    const hotKeys = Array.from(
      { length: Math.floor(0.8 * this.#capacity) },
      (_, i) => `${hotPrefix}/${i}`,
    );
    const rounds = Math.ceil(minRequests / (hotKeys.length * (1 + scannedPerHot)));
    let hits = 0;
    for (let round = 0; round < rounds; round += 1) {
      for (const key of hotKeys) {
        if (this.#request(key)) hits += 1;
        for (let i = 0; i < scannedPerHot; i += 1) this.#request(`page/${this.#scanned++}`);
      }
    }
    return Math.floor((100 * hits) / (rounds * hotKeys.length));
  }

  #request(key: string): boolean {
    this.#policy.record(key);
    const isHit = this.#keys.delete(key);
    if (this.#keys.size === this.#capacity) {
      const victim = this.#keys.values().next().value!;
      if (!this.#policy.admits(key, victim)) return false;
      this.#keys.delete(victim);
    }
    this.#keys.add(key);
    return isHit;
  }
}
