import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const dir = awkwardFolder();
const file = (name: string): string => join(dir, name);

beforeAll(async () => {
  await runCli(dir, ["worksheet", "twitter"]);
  await runCli(dir, ["worksheet", "twitter", "--for", "answers", "--out", "answers.md"]);
  cpSync(join(PACKAGE_ROOT, "graders/fixtures/keyword-worksheet.md"), file("old.md"));
});

describe("kata worksheet grade", () => {
  test("a whole worksheet: exit 0, four lines of points and no verdict on the person", async () => {
    const run = await runCli(dir, ["worksheet", "grade", "answers.md"]);
    expect(run).toMatchObject({ code: 0, stderr: "" });
    expect(run.stdout).toMatch(
      /^Design +60\/60\nEstimates +20\/20\nData model +10\/10\nAPI +10\/10$/m,
    );
    expect(run.stdout).toContain("This design passes: 100 of 100.");
    expect(run.stdout).not.toMatch(/hire/i);
    for (const line of run.stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
  });

  test.skipIf(process.platform === "win32")("a worksheet can come from a pipe", () => {
    const command = `cat answers.md | "$0" "$@"`;
    const main = join(PACKAGE_ROOT, "dist/cli/main.js");
    const args = ["-c", command, process.execPath, main, "worksheet", "grade", "/dev/stdin"];
    const grade = (...more: string[]) =>
      spawnSync("sh", [...args, ...more], { cwd: dir, encoding: "utf8" });
    expect(grade().stdout).toContain("This design passes: 100 of 100.");
    expect(grade("--reject", "api.search").stderr).toMatch(/a\s+pipe\s+has\s+no\s+folder/);
  });

  test("has a help of its own, and takes its options before its name too", async () => {
    const help = async (...words: string[]) => (await runCli(dir, [...words, "--help"])).stdout;
    expect(await help("worksheet")).not.toContain("--threshold");
    expect(await help("worksheet", "grade")).toContain("--threshold");
    expect(await help("worksheet", "grade")).not.toContain("--format");
    const run = await runCli(dir, [
      "worksheet",
      "--threshold",
      "0",
      "grade",
      "twitter",
      "--binary",
    ]);
    expect(run).toMatchObject({ code: 0, stderr: "" });
  });

  test("a blank one by its slug: exit 1, and it tells no answer that was not tried", async () => {
    const run = await runCli(dir, ["worksheet", "grade", "twitter"]);
    expect(run).toMatchObject({ code: 1, stderr: "" });
    const json = JSON.parse(
      (await runCli(dir, ["worksheet", "grade", "twitter", "--json"])).stdout,
    );
    expect(json).toMatchObject({ total: { points: 0 }, losses: [] });
    expect(json.toDo[0]).toMatchObject({
      kind: "estimate",
      text: expect.stringContaining("skipped: estimates"),
    });
    expect(run.stdout).toContain("Next step\n  ! Estimate the load");
    expect(run.stdout).not.toMatch(/expected \d|No operation was found|found no table/);
  });

  test("one slip: its line, what was written and why, and what was expected only with --reveal", async () => {
    const slip = readFileSync(file("answers.md"), "utf8").replace("| 1.28 TB |", "| 10.2 TB |");
    writeFileSync(file("slip.md"), slip);
    const line = slip.split("\n").findIndex((text) => text.includes("10.2 TB")) + 1;
    const hidden = await runCli(dir, ["worksheet", "grade", "slip.md", "--html", "slip.html"]);
    for (const text of [hidden.stdout, readFileSync(file("slip.html"), "utf8")]) {
      expect(text).toContain("10.2 TB, which is too high");
      expect(text).not.toMatch(/expected \d/);
    }
    const { stdout } = await runCli(dir, ["worksheet", "grade", "slip.md", "--reveal"]);
    expect(stdout.replaceAll(/\s+/g, " ")).toContain(
      `line ${line} feedCache: 10.2 TB, expected 1.28 TB, 8 times off (50% of its points)`,
    );
    // The number alone would earn 40% of the points. The correct formula beside it raises that to 50%.
    expect(stdout).toContain("mixed up bits and bytes. Your formula gives 1.28 TB");
  });

  test("--json is the report, and --threshold moves the mark", async () => {
    const run = await runCli(dir, ["worksheet", "grade", "answers.md", "--json"]);
    expect(JSON.parse(run.stdout)).toMatchObject({
      schemaVersion: 1,
      system: "twitter",
      reached: true,
    });
    const blank = await runCli(dir, ["worksheet", "grade", "twitter", "--threshold", "0"]);
    expect(blank.code).toBe(0);
    expect((await runCli(dir, ["worksheet", "grade", "twitter", "--threshold", "x"])).code).toBe(2);
  });

  test("a ruling is kept beside the worksheet, with who made it", async () => {
    const rule = ["worksheet", "grade", "old.md", "--accept", "api.postTweet=92", "--by", "Ada"];
    const run = await runCli(dir, rule);
    expect(run.stdout).toMatch(/api\.postTweet: [^]*accepted by Ada on \d{4}-/);
    const later = await runCli(dir, ["worksheet", "grade", "old.md"]);
    expect(later.stdout).toContain("accepted by Ada");
    expect(existsSync(file("old.rulings.json"))).toBe(true);
    const unknown = await runCli(dir, [
      "worksheet",
      "grade",
      "old.md",
      "--reject",
      "x.y",
      "--by",
      "Ada",
    ]);
    expect(unknown.code).toBe(2);
    expect(unknown.stderr).toContain("api.postTweet");
  });
});

describe("what cannot be graded", () => {
  const FRONT = "---\nkata-worksheet: 1\nsystem: twitter\nversion: 1\n---\n";
  beforeAll(() => {
    mkdirSync(file("folder"));
    writeFileSync(file("prose.md"), "# My design\n\nIt scales.\n");
    writeFileSync(file("empty.md"), "");
    writeFileSync(file("binary.md"), Buffer.from([0, 255, 254, 1, 10, 45, 45, 45]));
    writeFileSync(file("large.md"), `${FRONT}${"x".repeat(1_000_001)}`);
    writeFileSync(file("unknown.md"), FRONT.replace("twitter", "twiter"));
    writeFileSync(file("path.md"), FRONT.replace("twitter", "../../package"));
  });

  test.each([
    [[], 2, "needs a worksheet"],
    [["nothing.md"], 3, "nothing.md does not exist"],
    [["folder"], 3, "it is a folder"],
    [["prose.md"], 3, "The front matter is missing"],
    [["empty.md"], 3, "The front matter is missing"],
    [["binary.md"], 3, "line 1 is not valid UTF-8"],
    [["large.md"], 3, "larger than 1 MB"],
    [["unknown.md"], 2, "Did you mean twitter?"],
    [["path.md"], 2, "There is no worksheet"],
  ])("%j: exit %i", async (args, code, said) => {
    const run = await runCli(dir, ["worksheet", "grade", ...args]);
    expect(run).toMatchObject({ code, stdout: "" });
    expect(run.stderr).toContain(said);
    expect(run.stderr).not.toContain("Internal error in kata");
  });
});
