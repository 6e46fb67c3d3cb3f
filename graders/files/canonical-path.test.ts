import { mkdirSync, symlinkSync } from "node:fs";
import { join, posix, win32 } from "node:path";
import { expect, test, vi } from "vitest";
import { canonicalPath, isInside, isSamePath, pathBelow, withSlashes } from "./canonical-path.ts";
import { makeScratchFolder } from "./scratch-folder.ts";

function linkedFolder() {
  const top = makeScratchFolder("paths");
  const [real, link] = [join(top, "private"), join(top, "var")];
  mkdirSync(real);
  symlinkSync(real, link, "junction");
  return { top, real, link };
}

test.each([
  ["C:\\kata", "C:\\kata\\dist\\a.js", "dist\\a.js"],
  ["C:\\kata", "c:\\KATA\\a.js", "a.js"],
  ["C:\\kata", "C:/kata/a.js", "a.js"],
  ["C:\\kata", "c:\\kata\\", ""],
  ["C:\\kata", "D:\\kata\\a.js", undefined],
  ["C:\\kata", "\\\\server\\kata\\a.js", undefined],
  ["C:\\kata", "C:\\kata-2\\a.js", undefined],
])("on Windows, the path from %s to %s is %s", (folder, path, expected) => {
  expect(pathBelow(folder, path, win32)).toBe(expected);
});

test.each([
  ["/kata", "/kata/..drafts/a.ts", "..drafts/a.ts"],
  ["/kata", "/kata/../a.ts", undefined],
  ["/kata", "/", undefined],
  ["/kata", "/Kata/a.ts", undefined],
])("on Linux, the path from %s to %s is %s", (folder, path, expected) => {
  expect(pathBelow(folder, path, posix)).toBe(expected);
});

test("a backslash is a separator only on Windows", () => {
  expect(withSlashes("a\\b.ts", win32)).toBe("a/b.ts");
  expect(withSlashes("a\\b.ts", posix)).toBe("a\\b.ts");
});

test("links are followed, even in the path of a file that does not exist yet", () => {
  const { real, link } = linkedFolder();
  expect(canonicalPath(join(link, "new", "a.ts"))).toBe(join(real, "new", "a.ts"));
  expect(isSamePath(link, real)).toBe(true);
  expect(isInside(link, join(real, "a.ts"))).toBe(true);
});

test("a link that points out of a folder is not inside it", () => {
  const { top, real } = linkedFolder();
  symlinkSync(top, join(real, "up"), "junction");
  expect(isInside(real, join(real, "up", "a.ts"))).toBe(false);
});

test("a scratch folder has its real path when the temporary folder is a link", () => {
  const { real, link } = linkedFolder();
  vi.stubEnv("TMPDIR", link);
  expect(pathBelow(real, makeScratchFolder("bench"))).toMatch(/^kata-bench-/);
});
