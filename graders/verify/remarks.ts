import type { Finding } from "../content/model/finding.ts";
import type { Kata } from "../content/model/kata.ts";

/** Checks that the first release did not have. */
const NEWER_CHECKS: ReadonlySet<string> = new Set([
  "claims",
  "examples",
  "stock-mistakes",
  "spec-duration",
]);

/** Whether a kata predates those checks: it has the flat layout of format 1, or is marked `legacy`. */
export function isLegacy({ paths, manifest }: Kata): boolean {
  return paths.isFlat || manifest.legacy === true;
}

/**
 * An upgrade must not reject a kata that used to pass, so the newer checks only remark on legacy
 * katas.
 */
export function separateRemarks(
  kata: Kata,
  found: readonly Finding[],
): { findings: Finding[]; remarks: Finding[] } {
  const isRemark = ({ check }: Finding): boolean => isLegacy(kata) && NEWER_CHECKS.has(check);
  return { findings: found.filter((it) => !isRemark(it)), remarks: found.filter(isRemark) };
}
