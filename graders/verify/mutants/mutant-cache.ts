import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileHash, specHash } from "../../catalog/hash/spec-hash.ts";
import { PACKAGE_ROOT, mutantCacheFile } from "../../catalog/paths.ts";
import { replaceFile } from "../../catalog/replace-file.ts";
import type { Kata } from "../../model/kata.ts";
import { TriedMutants } from "../../model/mutation.ts";
import { instrumenterVersion } from "./make-mutants.ts";

/** Hash of all that decides a mutant's fate: the reference, what judges it, and what mutates it. */
export function mutantsKey(kata: Kata): string {
  const hash = createHash("sha256");
  hash.update([specHash(kata), fileHash(kata.reference.file), instrumenterVersion()].join(" "));
  const ownDir = join(PACKAGE_ROOT, "dist/graders/verify/mutants");
  const own = readdirSync(ownDir).filter((file) => file.endsWith(".js"));
  for (const file of own.toSorted()) hash.update(readFileSync(join(ownDir, file)));
  return hash.digest("hex").slice(0, 16);
}

/** What was found before under the same key, if anything was. */
export function readMutants(root: string, slug: string, key: string): TriedMutants | undefined {
  try {
    const json: unknown = JSON.parse(readFileSync(mutantCacheFile(root, slug), "utf8"));
    const { data } = TriedMutants.safeParse(json);
    return data?.key === key ? data : undefined;
  } catch {
    return undefined; // Never written, or torn.
  }
}

/** Keeps it for the next time, where that is possible. */
export function keepMutants(root: string, slug: string, tried: TriedMutants): void {
  const file = mutantCacheFile(root, slug);
  try {
    replaceFile(file, JSON.stringify(tried));
  } catch {
    // A read-only collection is tried anew each time.
  }
}
