import { expect, test } from "vitest";
import { loadKataAt } from "../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { KataManifest } from "../../model/kata-manifest.ts";
import { contentHash } from "./content-hash.ts";

const kata = loadKataAt(PACKAGE_ROOT, { chapter: "caching", slug: "lru-cache" });

test("a waiver has the same hash under either ID of its check", () => {
  const hashWith = (check: string): string =>
    contentHash({ ...kata, manifest: { ...kata.manifest, waivers: [{ check, reason: "" }] } });
  expect(hashWith("required-mistakes")).toBe(hashWith("stock-mutants"));
  expect(hashWith("required-mistakes")).not.toBe(hashWith("stock-mistakes"));
});

test("a waiver with a check's former ID is read with the current one", () => {
  const waivers = [{ check: "stock-mutants", reason: "The class keeps no state at all." }];
  expect(KataManifest.parse({ ...kata.manifest, waivers }).waivers).toMatchObject([
    { check: "required-mistakes" },
  ]);
});
