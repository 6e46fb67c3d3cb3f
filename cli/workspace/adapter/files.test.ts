import { mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { awkwardFolder } from "../../dev/e2e/run-cli.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";

const path = "worksheets/twitter.md";

function withSheet(content: string | Buffer) {
  const workspace = testWorkspace();
  const file = join(workspace.name, path);
  mkdirSync(join(file, ".."));
  writeFileSync(file, content);
  return { ...workspace, file };
}

test("a write that has not seen the latest text changes nothing", async () => {
  const { files, file } = withSheet("theirs");
  for (const base of [null, "older"])
    expect(await files.write({ path, text: "mine", base })).toBe("theirs");
  expect(readFileSync(file, "utf8")).toBe("theirs");
});

test("a file from Windows keeps its line breaks and its byte order mark", async () => {
  const { files, file } = withSheet("\uFEFFa\r\nb\r\n");
  expect(await files.read({ path })).toBe("a\nb\n");
  await files.write({ path, text: "a\nc\n", base: "a\nb\n" });
  expect(readFileSync(file, "utf8")).toBe("\uFEFFa\r\nc\r\n");
});

test("a file in UTF-16 is read, and an edit saves it as UTF-8", async () => {
  const { files, file } = withSheet(Buffer.from("\uFEFF4 × 10\r\n", "utf16le"));
  expect(await files.read({ path })).toBe("4 × 10\n");
  await files.write({ path, text: "5 × 10\n", base: "4 × 10\n" });
  expect(readFileSync(file, "utf8")).toBe("\uFEFF5 × 10\r\n");
});

test("another encoding and an oversized text are refused", async () => {
  const { files, file } = withSheet(Buffer.from("café", "latin1"));
  await expect(files.read({ path })).rejects.toThrow("line 1 is not valid UTF-8");
  await expect(files.write({ path, text: "new", base: null })).rejects.toThrow("UTF-8");
  expect(readFileSync(file, "latin1")).toBe("café");
  await expect(
    files.write({ path: "attempts/a/a.ts", text: "é".repeat(250_001), base: null }),
  ).rejects.toThrow("larger than 500 KB");
});

test.each([
  "../a.ts",
  "/attempts/a/a.ts",
  "attempts/../../a/a.ts",
  "attempts/a/..\\..\\a.ts",
  "attempts/c:/a.ts",
  "attempts/a/a.ts\0",
  "attempts/a/tsconfig.json",
  "solutions/caching/lru-cache/solution.ts",
  ".kata/history.jsonl",
  "worksheets/systems/a.md",
  "mocks/a/report.md",
])("%j can be neither read nor written", async (path) => {
  const { files, name } = testWorkspace();
  const input = { path, text: "", base: null, label: "a" };
  for (const operation of [files.read, files.write, files.keepCopy])
    await expect(operation(input)).rejects.toMatchObject({ code: "not-editable" });
  expect(readdirSync(name)).toEqual([]);
});

test.skipIf(process.platform === "win32")("no link is followed out of the workspace", async () => {
  const { files, name } = withSheet("");
  const outside = awkwardFolder();
  writeFileSync(join(outside, "private.md"), "private");
  symlinkSync(outside, join(name, "attempts"));
  symlinkSync(outside, join(name, ".kata"));
  symlinkSync(join(outside, "private.md"), join(name, "worksheets/linked.md"));
  symlinkSync(join(outside, "new.md"), join(name, "worksheets/dangling.md"));
  await expect(files.read({ path: "worksheets/linked.md" })).rejects.toThrow("a link leads out");
  await expect(files.write({ path: "attempts/a/a.ts", text: "a", base: null })).rejects.toThrow(
    "a link leads out",
  );
  await expect(files.keepCopy({ path, text: "a", label: "a" })).rejects.toThrow("a link leads out");
  await files.write({ path: "worksheets/dangling.md", text: "a", base: null });
  expect(readdirSync(outside)).toEqual(["private.md"]);
});
