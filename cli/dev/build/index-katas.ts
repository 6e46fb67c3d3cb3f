import { rmSync } from "node:fs";
import { catalogEntry, findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { referenceHash, specHash } from "../../../graders/katas/catalog/hash/spec-hash.ts";
import { indexFile } from "../../../graders/katas/catalog/paths.ts";
import {
  type Prebuilt,
  PREBUILT_INDEX,
  sourceKey,
} from "../../../graders/katas/catalog/prebuilt.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import type { Step } from "./step.mjs";

/**
 * Build step: hashes each kata, so that a grade does not have to, and writes the index that `kata list`
 * reads. Fails if a manifest is invalid. The hashes of an unchanged kata come from the last run's file.
 */
export function run(step: Step): void {
  step.reads("katas", "solutions", "spec");
  // This folder has the table of released hashes, which the keys of the last run's file do not cover.
  if (!step.reuses(PREBUILT_INDEX, "graders/katas/catalog/hash"))
    rmSync(PREBUILT_INDEX, { force: true });
  const katas = findKatas(PACKAGE_ROOT).map((place) => loadKataAt(PACKAGE_ROOT, place));
  const hashes: Record<string, Prebuilt> = {};
  for (const kata of katas) {
    hashes[sourceKey(kata)] = { specHash: specHash(kata), referenceHash: referenceHash(kata) };
  }
  step.write(PREBUILT_INDEX, `${JSON.stringify(hashes)}\n`);
  step.write(indexFile(PACKAGE_ROOT), `${JSON.stringify(katas.map(catalogEntry))}\n`);
}
