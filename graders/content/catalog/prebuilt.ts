import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { isSamePath } from "../files/canonical-path.ts";
import type { Kata } from "../model/kata.ts";
import { specFiles } from "./families.ts";
import { BUILT, filesUnder, modulesIn, PACKAGE_ROOT } from "./paths.ts";

/** What the build has worked out for a built-in kata, so that a grade does not have to. */
export interface Prebuilt {
  readonly specHash: string;
  readonly referenceHash: string;
}

/** Written by the build, and keyed by {@link sourceKey}. */
export const PREBUILT_INDEX: string = join(PACKAGE_ROOT, "dist/prebuilt.json");
/** Holds `<slug>.mjs` for each built-in kata. Workers can read it, so it has no solutions. */
export const PREBUILT_BENCHES: string = join(PACKAGE_ROOT, "dist/benches");

export const FAST_CHECK_VERSION: string = (
  createRequire(import.meta.url)("fast-check/package.json") as { readonly version: string }
).version;

let index: Readonly<Record<string, Prebuilt>> | undefined;
let harnessDigest: string | undefined;

/** Undefined for a kata of a pack, and for one that has been edited since the build. */
export function prebuilt(kata: Kata): Prebuilt | undefined {
  if (!isSamePath(kata.root, PACKAGE_ROOT) || !existsSync(PREBUILT_INDEX)) return undefined;
  index ??= JSON.parse(readFileSync(PREBUILT_INDEX, "utf8")) as Record<string, Prebuilt>;
  return index[sourceKey(kata)];
}

/** A hash of the bytes of every file that a kata's spec, bench and reference can load. */
export function sourceKey({ slug, paths }: Kata): string {
  harnessDigest ??= digestOf(harnessFiles());
  const files = [...specFiles(paths), paths.stub, ...modulesIn(paths.solutionDir)];
  return digestOf(files.filter(existsSync), `${slug} ${harnessDigest} ${FAST_CHECK_VERSION}`);
}

/** The simulator's sample protocols are for its own tests, and are not installed. */
function harnessFiles(): string[] {
  return [BUILT.harness, BUILT.kit]
    .flatMap((entry) => filesUnder(dirname(entry)))
    .filter((file) => file.endsWith(".js") && !/[/\\]sim[/\\]protocols[/\\]/.test(file));
}

function digestOf(files: readonly string[], prefix = ""): string {
  const hash = createHash("sha256").update(prefix);
  for (const file of files) hash.update("\0").update(readFileSync(file));
  return hash.digest("hex").slice(0, 16);
}
