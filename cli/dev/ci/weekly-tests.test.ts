import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { untouchedWeeklyTests, WEEKLY_GROUPS } from "./weekly-tests.ts";

const ALL = WEEKLY_GROUPS.flatMap(({ tests }) => tests);
const runFor = (file: string): string[] =>
  ALL.filter((it) => !untouchedWeeklyTests([file]).includes(it));

test("every listed test and area exists, so that a move cannot silently switch a test off", () => {
  const paths = WEEKLY_GROUPS.flatMap(({ tests, area }) => [...tests, ...area]);
  expect(paths.filter((path) => !existsSync(join(PACKAGE_ROOT, path)))).toEqual([]);
});

test("a change runs the weekly tests of its own area", () => {
  expect(runFor("graders/class/roster/match-roster.ts")).toEqual([
    "cli/dev/e2e/python-with-others.test.ts",
    "cli/dev/e2e/class-packs.test.ts",
  ]);
  expect(runFor("graders/classroom.ts")).toEqual([]);
});

test("a changed weekly test runs, without the rest of its group", () => {
  expect(runFor("cli/dev/e2e/serve-page.test.ts")).toEqual(["cli/dev/e2e/serve-page.test.ts"]);
});
