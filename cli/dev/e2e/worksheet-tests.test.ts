import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const MODEL_ANSWER = "It is pushed into no feed.";

function gradeExample(...options: string[]) {
  const folder = awkwardFolder();
  copyFileSync(join(PACKAGE_ROOT, "templates/worksheets/example.md"), join(folder, "twitter.md"));
  return runCli(folder, ["worksheet", "grade", "twitter.md", ...options]);
}

test("--json has the basis of each pass, and keeps what kata cannot test", async () => {
  const { code, stdout } = await gradeExample("--json");
  const { challenges } = JSON.parse(stdout).design;
  expect(code).toBe(0);
  expect(challenges).toMatchObject([
    // The example relies on a secondary unique key, which Cassandra cannot enforce.
    {
      id: "sentTwice",
      testTitle: "New IDs in “Post a tweet”",
      toExplain: { reason: { rule: "untested-unique-key" } },
    },
    { id: "feeds", state: "passed", basis: "calculated" },
    { id: "followers", state: "passed", basis: "inspected" },
    { id: "celebrity", state: "not-checked", toExplain: { ask: expect.any(String) } },
    { id: "viralTweet", state: "passed", basis: "calculated" },
    { id: "serverDies", state: "passed", basis: "inspected" },
  ]);
});

test("a test with a narrower title names its challenge", async () => {
  const { stdout } = await gradeExample();
  expect(stdout).toMatch(
    /New IDs in “Post a tweet”: passed \[sentTwice\]\s+This tests only a part of “A phone sends the same tweet twice”/,
  );
});

test("an untested challenge has no check, and its model answer only on request", async () => {
  const { stdout } = await gradeExample();
  expect(stdout).toContain("- A celebrity posts: “Somebody with 100 million followers posts.");
  expect(stdout).toContain("Tests: 5 passed\n");
  expect(stdout).not.toContain(MODEL_ANSWER);
  expect((await gradeExample("--learn", "celebrity")).stdout).toContain(MODEL_ANSWER);
});
