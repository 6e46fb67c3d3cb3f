import { execFileSync } from "node:child_process";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { SILENT } from "../../../graders/model/index.ts";
import { awkwardFolder, runCli } from "../../dev/e2e/run-cli.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";
import type { Warning } from "../api/workspace.ts";

const slug = "lru-cache";

function workspaceWith(make: (file: string) => unknown, ...paths: string[]) {
  const workspace = testWorkspace(awkwardFolder(), SILENT);
  for (const file of paths.map((path) => join(workspace.name, path))) {
    mkdirSync(dirname(file), { recursive: true });
    make(file);
  }
  const warnings: Warning[] = [];
  workspace.subscribe((event) => event.kind === "warning" && warnings.push(event));
  return { ...workspace, warnings };
}

const makePipe = (file: string) => execFileSync("mkfifo", [file]);

describe.skipIf(process.platform === "win32").each<[string, (file: string) => unknown]>([
  ["it is a pipe, a socket or a device", makePipe],
  ["a folder has that name", (file) => mkdirSync(file)],
  ["it is a link to something that does not exist", (file) => symlinkSync("gone/file", file)],
  ["its symbolic links form a loop", (file) => symlinkSync(file, file)],
])("in place of a file: %s", (why, make) => {
  test("lists go on, and the app and the terminal name each one", async () => {
    const paths = [".kata/history.ndjson", `attempts/${slug}/${slug}.ts`, "worksheets/twitter.md"];
    const { name, files, designs, warnings } = workspaceWith(make, ...paths);
    const expected = paths.map((path) => `Warning: ${join(name, path)} cannot be read: ${why}.`);
    await files.check();
    expect(warnings.map(({ detail }) => detail)).toEqual(expected);
    expect(await designs.list()).not.toEqual([]);
    expect(await runCli(name, ["status"])).toMatchObject({
      code: 0,
      stderr: `${expected.join("\n")}\n`,
    });
    expect((await runCli(name, ["start", slug])).stderr).toContain("You already have an attempt");
  });

  test("each record that is not saved is reported, and the hint is still given", async () => {
    const { katas, progress, warnings } = workspaceWith(
      make,
      ".kata/history.ndjson",
      ".kata/first-designs.ndjson",
    );
    expect((await katas.takeHint({ slug })).open).toHaveLength(1);
    await katas.giveUp({ slug });
    await progress.recordBlankSheet({ system: "twitter" });
    expect(warnings.filter((it) => it.isUnsaved).map((it) => it.headline)).toEqual([
      "This hint was not recorded, so the next one stays locked.",
      "Giving up was not recorded, so the review stays locked.",
      "Your progress on this design was not recorded.",
    ]);
  });
});

test.skipIf(process.platform === "win32")("nothing waits for the other end of a pipe", async () => {
  const path = "worksheets/twitter.md";
  const { name, files, katas } = workspaceWith(makePipe, path, ".kata/language.json");
  await expect(files.read({ path })).rejects.toThrow("it is a pipe");
  await expect(files.write({ path, text: "a", base: "" })).rejects.toThrow("it is a pipe");
  await expect(katas.preferLanguage({ language: "python" })).rejects.toThrow("it is a pipe");
  expect((await runCli(name, ["worksheet", "twitter"])).stderr).toContain("it is a pipe");
});

test("a file in place of a folder breaks no page", async () => {
  const { katas, designs } = workspaceWith(
    (file) => writeFileSync(file, ""),
    "attempts",
    "worksheets/systems",
  );
  expect(await katas.read({ slug })).toMatchObject({ files: [] });
  expect(await designs.list()).not.toEqual([]);
});
