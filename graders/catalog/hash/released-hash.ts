import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import type { Kata } from "../../model/kata.ts";
import { bytesToHash, type LineEnds } from "../line-ends.ts";
import { PACKAGE_ROOT } from "../paths.ts";

/** Every compiled file of harness and kit as 1c3bc04 shipped them, and the version of its fast-check. */
const JUDGE = "graders/catalog/hash/judge-1c3bc04.br";
const PARTS = ["spec", "model", "inputs", "stories", "witnesses", "bench"];

let judge: Buffer | undefined;

/**
 * The hash that 1c3bc04 gave a kata of another collection as its files are now. Grades and shares that
 * were stored then have it, and stay valid while the files do.
 */
export function releasedHash({ paths }: Kata, lineEnds: LineEnds): string {
  judge ??= brotliDecompressSync(readFileSync(join(PACKAGE_ROOT, JUDGE)));
  const hash = createHash("sha256");
  const own = PARTS.map((part) => paths.spec.replace(/spec\.ts$/, `${part}.ts`));
  for (const file of [...own, paths.stub].filter((each) => existsSync(each))) {
    hash.update(bytesToHash(file, lineEnds)).update("\0");
  }
  return hash.update(judge).digest("hex").slice(0, 12);
}
