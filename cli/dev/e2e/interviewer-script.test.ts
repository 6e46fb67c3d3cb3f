import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PAGE_MARK } from "../../../graders/designs/index.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const COMMAND = ["worksheet", "rate-limiter", "--for", "interviewer", "--out", "script"];

test("a script is replaced by one with other options, unless it has notes", async () => {
  const folder = awkwardFolder();
  const file = join(folder, "script");
  await runCli(folder, [...COMMAND, "--level", "mid", "--binary"]);
  expect((await runCli(folder, [...COMMAND, "--level", "staff"])).code).toBe(0);
  const noted = readFileSync(file, "utf8").replace("## Rubric", "Calm and clear.\n\n## Rubric");
  expect(noted).toContain("staff interview");
  writeFileSync(file, noted);
  expect((await runCli(folder, COMMAND)).code).toBe(2);
  expect(readFileSync(file, "utf8")).toBe(noted);
});

test("an earlier version's page stays, since only that page can open its notes", async () => {
  const folder = awkwardFolder();
  const page = `<!doctype html>\n${PAGE_MARK}\n<title>Rate limiter: interviewer&#39;s pack</title>`;
  writeFileSync(join(folder, "script"), page);
  const { code, stderr } = await runCli(folder, [...COMMAND, "--format", "html"]);
  expect([code, readFileSync(join(folder, "script"), "utf8")]).toEqual([2, page]);
  expect(stderr).toContain("may contain your work");
});
