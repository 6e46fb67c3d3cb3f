import { readTextFile } from "../../files/read-text-file.ts";
import type { KataRound } from "../../model/kata-manifest.ts";
import type { KataPaths } from "../../model/kata.ts";

/** A service kata's scaling round, if it has one. Indexing validated the manifest, so the schema is not loaded. */
export function readRound({ manifest }: KataPaths): KataRound | undefined {
  const text = readTextFile(manifest);
  return (JSON.parse(text) as { readonly round?: KataRound }).round;
}
