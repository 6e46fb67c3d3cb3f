import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { expect, test } from "vitest";
import { findKatas, loadKataAt } from "../catalog/catalog.ts";
import { filesUnder } from "../../files/files-under.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";

const places = findKatas(PACKAGE_ROOT);
const slugs = new Set(places.map(({ slug }) => slug));
const names = new Set([...slugs, ...places.map(({ chapter }) => chapter)]);

const PRIVATE_SOURCE = /\b(?:the original course|the (?:course )?notes(?! on\b))\b/gi;
/** A fenced block, or the example of a python.yaml. */
const CODE = /^```[^]*?^```|^example: \|\n(?:(?: .*)?\n)+/gm;
const RELATIVE_LINK = /\]\((?![a-z]+:|#)([^)#\s]+)/g;
const KATA_MENTION =
  /`kata (?:start|show|test|grade|hint|review|debug|trace)\s([a-z][\w-]*)|\bkata\s`([\w-]+)`|`([\w-]+)`\skata\b/g;

function badReferences(file: string, text: string): string[] {
  const prose = text.replaceAll(CODE, "");
  const matches = (pattern: RegExp): string[] =>
    [...prose.matchAll(pattern)].map(([all, ...groups]) => groups.find(Boolean) ?? all);
  return [
    ...matches(PRIVATE_SOURCE),
    ...matches(RELATIVE_LINK).filter((path) => !existsSync(join(dirname(file), path))),
    ...matches(KATA_MENTION).filter((name) => !names.has(name)),
  ];
}

test("statements, notes and cards refer only to what a reader has", () => {
  const files = ["katas", "solutions"]
    .flatMap((tree) => filesUnder(join(PACKAGE_ROOT, tree)))
    .filter((file) => /\.(md|yaml)$/.test(file));
  expect(files.length).toBeGreaterThan(slugs.size);
  const bad = files.flatMap((file) =>
    badReferences(file, readFileSync(file, "utf8")).map(
      (what) => `${relative(PACKAGE_ROOT, file)}: ${what}`,
    ),
  );
  expect(bad).toEqual([]);
});

test.each([
  ["As the notes say.", "the notes"],
  ["See [this](caching/no-such/README.md#hints).", "caching/no-such/README.md"],
  ["Run `kata start no-such`.", "no-such"],
  ["The kata `no-such` builds one.", "no-such"],
])("a bad reference is found: %s", (text, what) => {
  expect(badReferences(join(PACKAGE_ROOT, "katas/README.md"), text)).toEqual([what]);
});

test("prerequisites and the plan name only katas that exist", () => {
  const plan = readFileSync(join(PACKAGE_ROOT, "templates/plan/plan.json"), "utf8");
  const named = places.flatMap((place) => loadKataAt(PACKAGE_ROOT, place).manifest.prerequisites);
  JSON.parse(plan, (key, value: unknown) => {
    if (key === "katas" || key === "core") named.push(...(value as string[]));
    return value;
  });
  expect(named.filter((slug) => !slugs.has(slug))).toEqual([]);
});
