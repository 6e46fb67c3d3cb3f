import { join, parse, posix, win32 } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../fixtures/folder-with.ts";
import { foldersUpward } from "./folders-upward.ts";
import { findPackageRoot, PACKAGE_ROOT } from "./package-root.ts";

test.for([
  [posix, ["/a/b", "/a", "/"]],
  [posix, ["/"]],
  [posix, ["a/b", "a", "."]],
  [win32, ["C:\\a\\b", "C:\\a", "C:\\"]],
  [win32, ["\\\\host\\share\\a", "\\\\host\\share\\"]],
] as const)("the way up ends at the root: %#", ([system, folders]) => {
  expect(foldersUpward(folders[0], system)).toEqual(folders);
});

test("the package's root is the nearest folder with a package.json", () => {
  const dir = folderWith({ "package.json": "{}", "a/package.json": "{}", "a/b/c/file": "" });
  expect(findPackageRoot(join(dir, "a/b/c"))).toBe(join(dir, "a"));
});

test("without a package.json, the search ends with an error", () => {
  const nowhere = join(parse(PACKAGE_ROOT).root, "no-such-folder", "dist");
  expect(() => findPackageRoot(nowhere)).toThrow("Install kata again");
});
