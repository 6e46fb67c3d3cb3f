import { existsSync, writeFileSync } from "node:fs";
import { build } from "rolldown";
import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { referenceHash, specHash } from "../../../graders/katas/catalog/hash/spec-hash.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import {
  PREBUILT_BENCHES,
  PREBUILT_INDEX,
  sourceKey,
} from "../../../graders/katas/catalog/prebuilt.ts";
import { bundlerOptions } from "../../../graders/katas/grading/run/bundle.ts";

/*
 * Build step: hashes each kata and bundles its bench, which would otherwise be most of the time
 * that a grade spends outside its workers.
 */
const katas = findKatas(PACKAGE_ROOT).map((place) => loadKataAt(PACKAGE_ROOT, place));
await build({
  ...bundlerOptions(),
  input: Object.fromEntries(
    katas.flatMap(({ slug, paths }) => (existsSync(paths.bench) ? [[slug, paths.bench]] : [])),
  ),
  output: {
    dir: PREBUILT_BENCHES,
    entryFileNames: "[name].mjs",
    chunkFileNames: "shared/[name].mjs",
  },
});
const entries = katas.map((kata) => [
  sourceKey(kata),
  { specHash: specHash(kata), referenceHash: referenceHash(kata) },
]);
writeFileSync(PREBUILT_INDEX, `${JSON.stringify(Object.fromEntries(entries))}\n`);
