import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { referenceHash, specHash } from "../../../graders/katas/catalog/hash/spec-hash.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import {
  type Prebuilt,
  PREBUILT_INDEX,
  sourceKey,
} from "../../../graders/katas/catalog/prebuilt.ts";
import type { Step } from "./step.mjs";

/**
 * Build step: hashes each kata, so that a grade does not have to. The hashes of an unchanged kata
 * come from the last run's file, which the build removes when the hashing code changes.
 */
export function run(step: Step): void {
  step.reads("katas", "solutions", "spec");
  const index: Record<string, Prebuilt> = {};
  for (const place of findKatas(PACKAGE_ROOT)) {
    const kata = loadKataAt(PACKAGE_ROOT, place);
    index[sourceKey(kata)] = { specHash: specHash(kata), referenceHash: referenceHash(kata) };
  }
  step.write(PREBUILT_INDEX, `${JSON.stringify(index)}\n`);
}
