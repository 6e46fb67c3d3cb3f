import { existsSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { verificationCacheFile } from "../../../graders/katas/catalog/paths.ts";
import { replaceFile } from "../../../graders/files/replace-file.ts";
import { PackFolder } from "./pack-folder.ts";

const SLUG = "acme/high-water-mark";
const SHARED = join(tmpdir(), "proof-of-acme.json");

/**
 * Lets a workspace remember that the kata of a fresh pack `acme` is proven, for tests of what comes
 * after that. The proof is a real one, made once in a run: it holds only for the same code and engine.
 */
export async function lendProof(workspace: string): Promise<void> {
  if (!existsSync(SHARED)) {
    const place = await PackFolder.create("acme");
    const { code, stderr } = await place.kata(["--pack", "../acme", "start", SLUG]);
    if (code !== 0) throw new Error(stderr);
    keepProof(place.workspace);
  }
  replaceFile(verificationCacheFile(workspace, SLUG), readFileSync(SHARED));
}

/** Keeps the proof that a test has made anyway, so that `lendProof` need not make another. */
export function keepProof(workspace: string): void {
  replaceFile(SHARED, readFileSync(verificationCacheFile(workspace, SLUG)));
}
