import { NUMBER_HOOK } from "../../../model/number-hook.ts";

const globals = globalThis as Record<string, unknown>;
globals[NUMBER_HOOK] = undefined;

/** The large numbers in a service's code, by their place in it. Only code that the grader has compiled has any. */
export class LoweredNumbers {
  /** The numbers that the service has used so far. */
  readonly used = new Set<number>();
  readonly lowered = new Set<number>();

  /** Runs the service with these numbers lowered. */
  async during<Result>(play: () => Promise<Result>): Promise<Result> {
    globals[NUMBER_HOOK] = (place: number, value: number): number => {
      this.used.add(place);
      return this.lowered.has(place) ? lower(value) : value;
    };
    try {
      return await play();
    } finally {
      globals[NUMBER_HOOK] = undefined;
    }
  }
}

/** 1,000 becomes 40, and 100,000 becomes 66, so that a high-water mark stays above its low-water mark. */
function lower(value: number): number {
  return Math.round(4 * Math.log2(value));
}
