import type { Estimate } from "../../../task/system.ts";

export type Band = "ok" | "near" | "off";

export interface Banded {
  readonly band: Band;
  /** The share of the points earned, from 0 to 1. */
  readonly credit: number;
  /** The larger value divided by the smaller. */
  readonly ratio: number;
}

const NEAR_CREDIT = 0.8;
const ORDER_CREDIT = 0.4;

/**
 * Compares an answer with the expected value; both must be positive. Of the default bands, 1.25
 * allows for the usual rounding and a 100,000-second day, 2 is back-of-the-envelope accuracy, and
 * within 10 the design stays the same.
 */
export function bandOf(
  value: number,
  expected: number,
  { full, near, order }: Estimate["tolerance"],
): Banded {
  const ratio = Math.max(value / expected, expected / value);
  if (ratio <= full || isBinaryPrefix(ratio)) return { band: "ok", credit: 1, ratio };
  if (ratio <= near) return { band: "near", credit: NEAR_CREDIT, ratio };
  if (ratio <= order) return { band: "near", credit: ORDER_CREDIT, ratio };
  return { band: "off", credit: 0, ratio };
}

const PREFIX_STEPS = 6;

/** Whether a ratio is a power of 1.024, which comes from using KiB to EiB for KB to EB. */
function isBinaryPrefix(ratio: number): boolean {
  return Array.from({ length: PREFIX_STEPS }, (_, step) => 1.024 ** (step + 1)).some(
    (factor) => Math.abs(ratio / factor - 1) < 1e-3,
  );
}
