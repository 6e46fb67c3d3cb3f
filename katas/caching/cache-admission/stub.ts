export class AdmissionPolicy {
  /** `capacity` is how many entries the cache holds: an integer from 100 to 10,000. */
  constructor(capacity: number) {
    throw new Error("unimplemented: AdmissionPolicy.constructor");
  }

  /** Called for every request, hit or miss. */
  record(key: string): void {
    throw new Error("unimplemented: AdmissionPolicy.record");
  }

  /** May `candidate` take the place of `victim`? */
  admits(candidate: string, victim: string): boolean {
    throw new Error("unimplemented: AdmissionPolicy.admits");
  }
}

export interface Title {
  readonly id: string;
  /** An integer >= 1. */
  readonly sizeGb: number;
  /** The forecast: an integer >= 0, tested up to 2^40. */
  readonly hits: number;
}

/** `capacityGb` is an integer >= 0. Tested with up to 300 titles and 1,000 GB. */
export function planFill(titles: readonly Title[], capacityGb: number): string[] {
  throw new Error("unimplemented: planFill");
}

/** Tested with up to 10,000 titles and 2^40 GB. */
export function greedyFill(titles: readonly Title[], capacityGb: number): string[] {
  throw new Error("unimplemented: greedyFill");
}
