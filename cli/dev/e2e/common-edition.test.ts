import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { answerSheet } from "../../../graders/fixtures/answer-sheet.ts";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { runCli } from "./run-cli.ts";

/** Passes in edition 3, which it states, and fails in edition 4. */
const UBER_OF_0_6 = readFileSync(join(PACKAGE_ROOT, "graders/fixtures/uber-edition-3.md"), "utf8");
const of = (edition: number) => answerSheet().replace(/^edition: \d+$/m, `edition: ${edition}`);

test("a new class takes its sheets' edition and keeps it", async () => {
  const dir = folderWith({ "old/ada.md": of(2), "new/ada.md": of(3) });
  const grade = async (...args: string[]) => {
    const options = ["--designs", "url-shortener", "--json"];
    const { stdout, stderr } = await runCli(dir, ["class", "grade", ...args, ...options]);
    return [JSON.parse(stdout).designEdition, stderr.includes("This class takes edition 2")];
  };
  expect(await grade("old")).toEqual([2, true]);
  expect(await grade("new")).toEqual([2, false]);
});

async function gradeStudent(dir: string, ...options: string[]) {
  const command = ["class", "grade", "one", "--student", "ada", "--out", "fresh", "--json"];
  const { stdout, stderr } = await runCli(dir, [...command, ...options]);
  const { designEdition, grades } = JSON.parse(stdout);
  const statuses = grades.map((it: { status: string }) => it.status);
  return { designEdition, statuses, points: grades[0].points, stderr };
}

test("a single student's worksheets keep the verdicts of 0.6.0 and 0.7.0, also on a second run", async () => {
  const dir = folderWith({ "one/uber.md": UBER_OF_0_6, "one/url-shortener.md": of(4) });
  const options = ["--designs", "uber,url-shortener"];
  const passed = { statuses: ["passed", "passed"], points: 100 };
  const first = await gradeStudent(dir, ...options);
  expect(first).toMatchObject(passed);
  expect(first.stderr).toMatch(/3 for uber, edition 4 for url-shortener[^]*--edition/);
  expect(await gradeStudent(dir, ...options)).toMatchObject(passed);
  const pinned = await gradeStudent(dir, ...options, "--edition", "4");
  expect(pinned.statuses).toEqual(["failed", "passed"]);
  expect((await gradeStudent(dir, ...options)).statuses).toEqual(["failed", "passed"]);
});

test("a run without a worksheet settles no edition", async () => {
  const dir = folderWith({ "one/notes.txt": "Not done yet." });
  expect((await gradeStudent(dir, "--designs", "uber")).statuses).toEqual(["missing"]);
  writeFileSync(join(dir, "one/uber.md"), UBER_OF_0_6);
  expect(await gradeStudent(dir, "--designs", "uber")).toMatchObject({
    designEdition: 3,
    points: 100,
  });
});

test.for([
  [1, 3],
  [3, 3],
  [4, 4],
  [5, 5],
  [99, 5],
] as const)("a single student's edition %i is graded by edition %i", async ([stated, expected]) => {
  const dir = folderWith({ "one/url-shortener.md": of(stated) });
  expect((await gradeStudent(dir, "--designs", "url-shortener")).designEdition).toBe(expected);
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
  expect(await editionOf("empty")).toBe(5);
});
