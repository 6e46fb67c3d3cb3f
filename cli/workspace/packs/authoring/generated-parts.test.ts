import { expect, test } from "vitest";
import type { CatalogEntry } from "../../../../graders/model/kata.ts";
import { chapterTable, replaceInterface, replacePart } from "./generated-parts.ts";

const entry = (slug: string, difficulty: number, prerequisites: string[] = []): CatalogEntry => ({
  slug,
  difficulty,
  prerequisites,
  chapter: "caching",
  title: slug.toUpperCase(),
  level: "beginner",
  minutes: 20,
  plan: "1.1",
  status: "stable",
  specHash: "0",
  equalHashes: [],
});

test("a part is replaced between its markers and nowhere else", () => {
  const page = "a\n<!-- katas:begin (by docs) -->\nold\n<!-- katas:end -->\nb\n";
  const once = replacePart(page, "katas", "new $1");
  expect(once).toBe("a\n<!-- katas:begin (by docs) -->\n\nnew $1\n\n<!-- katas:end -->\nb\n");
  expect(replacePart(once, "katas", "new $1")).toBe(once);
  expect(() => replacePart("no markers", "katas", "x")).toThrow("katas:begin");
});

test("the interface block is replaced with the stub", () => {
  const page = "## Interface\n\n```ts\nold\n```\n\n## Contract\n\n```ts\nkept\n```\n";
  expect(replaceInterface(page, "new $&\n")).toBe(page.replace("old\n", () => "new $&\n"));
});

test("a missing interface block is added, and a later example is left alone", () => {
  const examples = "\n## Examples\n\n```ts\nmine();\n```\n";
  expect(replaceInterface(`## Interface\n${examples}`, "stub\n")).toBe(
    `## Interface\n\n\`\`\`ts\nstub\n\`\`\`\n${examples}`,
  );
});

test("easier katas come first, but never before their prerequisites", () => {
  const table = chapterTable([entry("hard", 4), entry("easy", 1, ["middle"]), entry("middle", 3)]);
  const order = [...table.matchAll(/^\| \[(\w+)\]/gm)].map((match) => match[1]);
  expect(order).toEqual(["middle", "easy", "hard"]);
});
