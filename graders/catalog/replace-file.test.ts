import { mkdirSync, mkdtempSync, readFileSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { replaceFile } from "./replace-file.ts";

test("creates, replaces, and leaves no draft behind even when it fails", () => {
  const dir = join(mkdtempSync(join(tmpdir(), "kata-replace-")), "new");
  for (const text of ["a longer text", "short"]) replaceFile(join(dir, "file"), text);
  expect(readFileSync(join(dir, "file"), "utf8")).toBe("short");
  mkdirSync(join(dir, "folder"));
  expect(() => replaceFile(join(dir, "folder"), "")).toThrow(/EISDIR|EPERM/);
  expect(readdirSync(dir)).toEqual(["file", "folder"]);
});
