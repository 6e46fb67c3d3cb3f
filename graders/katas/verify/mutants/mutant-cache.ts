import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileHash, specHash } from "../../catalog/hash/spec-hash.ts";
import { mutantCacheFile } from "../../catalog/paths.ts";
import { replaceFile } from "../../../files/replace-file.ts";
import type { Kata } from "../../../model/kata.ts";
import { TriedMutants } from "../../../model/mutation.ts";
import { engineHash } from "../engine.ts";
import { instrumenterVersion } from "./make-mutants.ts";

/** Hashes everything that determines a mutant's outcome: the reference, the spec and the engine. */
export function mutantsKey(kata: Kata): string {
  const hash = createHash("sha256");
  hash.update([specHash(kata), fileHash(kata.reference.file), instrumenterVersion()].join(" "));
  return hash.update(engineHash()).digest("hex").slice(0, 16);
}

/** The cached results for this key, if any. */
export function readMutants(root: string, slug: string, key: string): TriedMutants | undefined {
  try {
    const json: unknown = JSON.parse(readFileSync(mutantCacheFile(root, slug), "utf8"));
    const { data } = TriedMutants.safeParse(json);
    return data?.key === key ? data : undefined;
  } catch {
    return undefined; // Never written, or corrupt.
  }
}

/** Caches the results, if possible. */
export function cacheMutants(root: string, slug: string, tried: TriedMutants): void {
  const file = mutantCacheFile(root, slug);
  try {
    replaceFile(file, JSON.stringify(tried));
  } catch {
    // A read-only collection is not cached.
  }
}
