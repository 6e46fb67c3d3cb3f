import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { System } from "../../../designs/problem/system.ts";
import { folderWith } from "../../../fixtures/folder-with.ts";
import { gradeUnlessCached } from "./grade-unless-cached.ts";

function graded(workspace: string, sheets: string[], title = "Pastebin"): string[] {
  const calls: string[] = [];
  const system = { slug: "pastebin", title } as System;
  const grades = gradeUnlessCached(workspace, system, sheets, (it) => (calls.push(it), it.length));
  expect([...grades]).toEqual([...new Set(sheets)].map((it) => [it, it.length]));
  return calls;
}

test("only new worksheets are graded, and all again once the problem has changed", () => {
  const workspace = folderWith({ ".kata/group.json": "{}" });
  expect(graded(workspace, ["a", "bb", "a"])).toEqual(["a", "bb"]);
  expect(graded(workspace, ["bb", "ccc"])).toEqual(["ccc"]);
  expect(graded(workspace, ["bb", "ccc"], "Other")).toEqual(["bb", "ccc"]);
});

test.for(["null", "{", "[1]"])("the damaged cache %s counts as empty", (text) => {
  expect(graded(folderWith({ ".kata/cache/group/pastebin.json": text }), ["a"])).toEqual(["a"]);
});

test("a folder does not become a workspace", () => {
  const folder = folderWith({});
  graded(folder, ["a"]);
  expect(existsSync(join(folder, ".kata"))).toBe(false);
});
