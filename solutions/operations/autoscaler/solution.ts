import type { AutoscalerOptions } from "../../../katas/operations/autoscaler/stub.ts";

/*
 * Idea: first work out what the load asks for, then decide how much of that to do now. Too few
 * replicas cost more than too many, so growth follows this call and shrinking follows the recent peak.
 *
 * Cost: O(replicas + calls in the window) per call.
 * Invariant: the history holds desired sizes and the size at the first call, never answers. It is
 * empty only before the first call.
 */
export class Autoscaler {
  readonly #options: AutoscalerOptions;
  #history: { atMs: number; size: number }[] = [];

  constructor(options: AutoscalerOptions) {
    requireInteger("minReplicas", options.minReplicas, 1);
    requireInteger("maxReplicas", options.maxReplicas, options.minReplicas);
    requireInteger("target", options.target, 1);
    requireInteger("tolerancePercent", options.tolerancePercent, 0);
    requireInteger("stabilizationMs", options.stabilizationMs, 0);
    this.#options = { ...options };
  }

  recommend(loads: readonly (number | null)[]): number {
    const current = loads.length;
    requireInteger("the number of loads", current, 1);
    for (const load of loads) if (load !== null) requireInteger("a load", load, 0);
    const { clock, minReplicas, maxReplicas, stabilizationMs } = this.#options;
    const nowMs = clock.now();
    const desired = this.#desiredSize(loads);

    if (this.#history.length === 0) this.#history.push({ atMs: nowMs, size: current });
    this.#history = this.#history.filter(({ atMs }) => nowMs - atMs < stabilizationMs);
    const peak = this.#history.reduce((max, { size }) => Math.max(max, size), desired);
    this.#history.push({ atMs: nowMs, size: desired });

    const growthLimit = Math.max(2 * current, current + 4);
    const next = desired > current ? Math.min(desired, growthLimit) : Math.min(peak, current);
    return Math.max(minReplicas, Math.min(maxReplicas, next));
  }

  #desiredSize(loads: readonly (number | null)[]): number {
    const { target, tolerancePercent } = this.#options;
    const capacity = target * loads.length;
    const low = loads.reduce<number>((sum, load) => sum + (load ?? 0), 0);
    const high = loads.reduce<number>((sum, load) => sum + (load ?? target), 0);
    if (100 * low > (100 + tolerancePercent) * capacity) return Math.ceil(low / target);
    if (100 * high < (100 - tolerancePercent) * capacity) return Math.ceil(high / target);
    return loads.length;
  }
}

function requireInteger(name: string, value: number, min: number): void {
  if (!Number.isInteger(value) || value < min) {
    throw new RangeError(`${name} must be an integer >= ${min}, got ${value}`);
  }
}
