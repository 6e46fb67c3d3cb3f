import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findKatas, loadKataAt } from "./catalog.ts";
import { estimateMinutes } from "./estimate-minutes.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { parseStatement } from "./statement.ts";

const sourceOf = (tokens: number, first = "name"): string => `${first} ${"x ".repeat(tokens - 1)}`;

test.each([
  ["lru-cache", sourceOf(567), 9, 30],
  ["hedged-requests", sourceOf(500, "async"), 10, 60],
  ["staged-kv-store", sourceOf(1_355), 21, 125],
  ["quorum-store", sourceOf(1_558, "NodeContext"), 12, 165],
])("a kata of the size of %s", (_, source, rules, minutes) => {
  expect(estimateMinutes(source, rules)).toBe(minutes);
});

test("comments add nothing", () => {
  expect(estimateMinutes(`/** ${sourceOf(900, "async")} */ ${sourceOf(567)}`, 9)).toBe(30);
});

test("an estimate is between 10 and 240 minutes", () => {
  expect(estimateMinutes("", 1)).toBe(10);
  expect(estimateMinutes(sourceOf(5_000), 30)).toBe(240);
});

test("a hard kata takes at least 40 minutes, however short it is", () => {
  expect([3, 4].map((difficulty) => estimateMinutes(sourceOf(567), 9, difficulty))).toEqual([
    30, 40,
  ]);
});

test("every built-in kata states its estimate", () => {
  const stale = findKatas(PACKAGE_ROOT).flatMap((place) => {
    const { slug, paths, manifest } = loadKataAt(PACKAGE_ROOT, place);
    const { rules } = parseStatement(readFileSync(paths.statement, "utf8"));
    const minutes = estimateMinutes(
      readFileSync(paths.reference, "utf8"),
      rules.size,
      manifest.difficulty,
    );
    return manifest.minutes === minutes ? [] : `${slug}: set "minutes" to ${minutes}`;
  });
  expect(stale).toEqual([]);
});
