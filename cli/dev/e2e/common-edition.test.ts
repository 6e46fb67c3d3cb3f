import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { answerSheet } from "../../../graders/fixtures/answer-sheet.ts";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { runCli } from "./run-cli.ts";

const of = (edition: number) => answerSheet().replace(/^edition: \d+$/m, `edition: ${edition}`);

test("a new class takes its sheets' edition and keeps it, and an autograder takes the newest", async () => {
  const dir = folderWith({ "old/ada.md": of(2), "new/ada.md": of(3) });
  const grade = async (...args: string[]) => {
    const options = ["--designs", "url-shortener", "--json"];
    const { stdout, stderr } = await runCli(dir, ["class", "grade", ...args, ...options]);
    return [JSON.parse(stdout).designEdition, stderr.includes("This class takes edition 2")];
  };
  expect(await grade("old")).toEqual([2, true]);
  expect(await grade("new")).toEqual([2, false]);
  expect(await grade("old", "--student", "ada", "--out", "autograder")).toEqual([4, false]);
});

test("a group's folder that holds sheets already takes their edition", async () => {
  const shareOf = (as: string, ...editions: number[]) => {
    const designs = editions.map((it) => ({ system: "url-shortener", sheet: of(it) }));
    const details = { schemaVersion: 1, grades: [], mocks: [], designs };
    return JSON.stringify({
      schemaVersion: 2,
      as,
      sharedAt: "2020-01-01T10:00:00Z",
      grades: [],
      details,
    });
  };
  const dir = folderWith({
    "used/ada.kata.json": shareOf("ada", 2),
    "used/bob.kata.json": shareOf("bob", 2),
    "used/eve.kata.json": shareOf("eve", 1, 1, 1),
  });
  const editionOf = async (folder: string) => {
    await runCli(dir, ["group", "init", folder]);
    return JSON.parse(readFileSync(join(dir, folder, "rules.json"), "utf8")).edition;
  };
  expect(await editionOf("used")).toBe(2);
  expect(await editionOf("empty")).toBe(4);
});
