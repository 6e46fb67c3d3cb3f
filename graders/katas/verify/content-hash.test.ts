import { expect, test } from "vitest";
import { loadKataAt } from "../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { contentHash } from "./content-hash.ts";

const kata = loadKataAt(PACKAGE_ROOT, { chapter: "caching", slug: "lru-cache" });

test("a waiver has the same hash under either ID of its check", () => {
  const hashWith = (check: string): string =>
    contentHash({ ...kata, manifest: { ...kata.manifest, waivers: [{ check, reason: "" }] } });
  expect(hashWith("required-mistakes")).toBe(hashWith("stock-mutants"));
  expect(hashWith("required-mistakes")).not.toBe(hashWith("stock-mistakes"));
});
