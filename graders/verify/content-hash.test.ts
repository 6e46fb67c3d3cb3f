import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { loadKataAt } from "../content/catalog/catalog.ts";
import { specHash } from "../content/catalog/hash/spec-hash.ts";
import { PACKAGE_ROOT } from "../content/catalog/paths.ts";
import { writeManifest } from "../content/catalog/write-manifest.ts";
import type { EqualSpec, KataManifest } from "../content/model/kata-manifest.ts";
import { contentHash, recordProof } from "./content-hash.ts";

const kata = loadKataAt(PACKAGE_ROOT, { chapter: "caching", slug: "lru-cache" });
const folder = mkdtempSync(join(tmpdir(), "kata-proof-"));
afterAll(() => rmSync(folder, { recursive: true }));

function record(from: string, as: string): EqualSpec {
  return { specHash: from, as, commit: "0", reference: "0", subjects: 0, verdicts: 0, budgets: 0 };
}

/** The records that are left after a proof, in a copy of the manifest. */
function afterProof(sameAs: EqualSpec[], root = kata.root): KataManifest["sameAs"] {
  const manifest = join(folder, "kata.json");
  copyFileSync(kata.paths.manifest, manifest);
  writeManifest(manifest, () => ({ sameAs }));
  recordProof({ ...kata, root, paths: { ...kata.paths, manifest } }, "new");
  const written = JSON.parse(readFileSync(manifest, "utf8")) as KataManifest;
  expect(written.proven).toBe("new");
  return written.sameAs;
}

test("a proof keeps only the sameAs records that lead to the current spec", () => {
  const chain = [record("a", "b"), record("b", specHash(kata))];
  expect(afterProof([record("x", "y"), ...chain])).toEqual(chain);
  expect(afterProof([record("x", "y")])).toBeUndefined();
});

test("a proof by another installation prunes nothing", () => {
  expect(afterProof([record("x", "y")], folder)).toHaveLength(1);
});

test("a waiver has the same hash under either ID of its check", () => {
  const hashWith = (check: string): string =>
    contentHash({ ...kata, manifest: { ...kata.manifest, waivers: [{ check, reason: "" }] } });
  expect(hashWith("required-mistakes")).toBe(hashWith("stock-mutants"));
  expect(hashWith("required-mistakes")).not.toBe(hashWith("stock-mistakes"));
});
