import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import type { AsPlainObject } from "minisearch";
import type { Passage } from "./passage.ts";

/** Our exercises and lessons, as the build has indexed them. Indexing would take most of `kata list <word>`. */
export interface BuiltIndex {
  readonly passages: readonly Passage[];
  readonly words: AsPlainObject;
}

export function builtIndexFile(root: string): string {
  return join(root, "dist/search-index.json.gz");
}

/** Undefined for a collection without a build, and on the static site, which may export only some of the katas. */
export function readBuiltIndex(root: string): BuiltIndex | undefined {
  const file = builtIndexFile(root);
  return existsSync(file) ? (readZipped(file) as BuiltIndex) : undefined;
}

export function readBuiltPassages(file: string): Passage[] {
  return readZipped(file) as Passage[];
}

function readZipped(file: string): unknown {
  return JSON.parse(gunzipSync(readFileSync(file)).toString());
}
