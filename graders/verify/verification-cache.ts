import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { specHash } from "../catalog/hash/spec-hash.ts";
import { BUILT, filesUnder, packageVersion, verificationCacheFile } from "../catalog/paths.ts";
import { replaceFile } from "../catalog/replace-file.ts";
import type { Kata } from "../model/kata.ts";
import { checksBeforeRun } from "../run/sandbox.ts";
import { contentHash } from "./content-hash.ts";
import { checkFiles, type Verification, type VerifyOptions } from "./verify-kata.ts";
import { applyWaivers } from "./waivers.ts";

/** Hash of all that decides a verification: the content of the kata, and all that judges it. */
export function verificationKey(kata: Kata): string {
  const hash = createHash("sha256");
  const runs = [
    packageVersion(),
    process.version,
    process.platform,
    specHash(kata),
    contentHash(kata),
    `${checksBeforeRun()}`,
  ];
  hash.update(runs.join(" "));
  const engine = dirname(dirname(BUILT.harness));
  for (const file of filesUnder(engine).filter((each) => /(?<!\.test)\.js$/.test(each))) {
    hash.update(readFileSync(file));
  }
  return hash.digest("hex").slice(0, 16);
}

/** What was proved before of exactly this kata by exactly this engine, and kept in `folder`. */
export function readVerification(
  folder: string,
  kata: Kata,
  { base, depth }: VerifyOptions,
  key: string,
): Verification | undefined {
  // Against which commit ids are compared is not in the key.
  if (base !== undefined || depth === "quick") return undefined;
  // Nor is prose, which is checked every time.
  const { findings } = applyWaivers(kata, checkFiles(kata), { isComplete: false });
  if (findings.length > 0) return undefined;
  try {
    const text = readFileSync(verificationCacheFile(folder, kata.slug), "utf8");
    const kept = JSON.parse(text) as { key: string; verification: Verification };
    const isEnough = depth !== "matrix" || kept.verification.depth === "matrix";
    return kept.key === key && isEnough ? kept.verification : undefined;
  } catch {
    return undefined; // Never written, or torn.
  }
}

/** Whether a verification certifies its kata. */
export function isProof({ depth, findings, notMeasured }: Verification): boolean {
  return depth !== "quick" && findings.length + notMeasured.length === 0;
}

/** Keeps a proof for the next time. Findings are never kept: what was wrong is looked at again. */
export function keepVerification(folder: string, key: string, verification: Verification): void {
  if (!isProof(verification)) return;
  const file = verificationCacheFile(folder, verification.kata);
  try {
    replaceFile(file, JSON.stringify({ key, verification }));
  } catch {
    // A read-only collection is proved anew each time.
  }
}
