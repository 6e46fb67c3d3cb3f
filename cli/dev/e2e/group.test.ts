import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { gradedLine } from "./graded-line.ts";
import { HAS_TERMINAL, LiveCli } from "./live-cli.ts";
import { awkwardFolder } from "./run-cli.ts";
import { SOUND, TallyFolder } from "./tally-folder.ts";

const WRONG = SOUND.replace("this.count(word) + 1", "this.count(word) * 2 + 1");
let folder: TallyFolder;
beforeEach(() => {
  folder = TallyFolder.withoutBudgets();
});

interface Share {
  as: string;
  grades: { points: number; source?: string; hints: number; minutes?: number }[];
}

function shareFile(dir: string, name: string): Share {
  return JSON.parse(readFileSync(join(dir, `${name}.kata.json`), "utf8")) as Share;
}

/** Grades an attempt in a folder of its own and shares it. */
async function member(group: string, as: string, source: string, ...args: string[]): Promise<void> {
  const own = TallyFolder.withoutBudgets();
  await own.kata(["start", "tally"]);
  await own.graded(source);
  const run = await own.kata(["group", "share", "--as", as, "--to", group, ...args]);
  expect(run.code).toBe(0);
}

test("a group of five, one file damaged and one forged", async () => {
  const group = join(awkwardFolder(), "notre groupe");
  expect((await folder.kata(["group", "init", group])).code).toBe(0);
  await member(group, "Ada L.", SOUND, "--with-source");
  await member(group, "Bob", WRONG, "--with-source");
  await member(group, "=cmd()", SOUND);
  writeFileSync(join(group, "eve.kata.json"), '{"schemaVersion":1,"as":"eve"');
  const forged = shareFile(group, "bob");
  forged.as = "mallory <b>\u001B[31m";
  for (const grade of forged.grades) grade.points = 100;
  writeFileSync(join(group, "mallory.kata.json"), JSON.stringify(forged));

  expect(shareFile(group, "ada-l").grades[0]).toMatchObject({ points: 100, hints: 0, minutes: 0 });
  expect(shareFile(group, "cmd").grades[0]).not.toHaveProperty("source");

  const { code, stdout, stderr } = await folder.kata(["group", "compare", group]);
  expect(code).toBe(0);
  expect(stderr).toContain("eve.kata.json: it is not JSON");
  expect(stdout).toMatch(/^4 members$/m);
  expect(stdout).toContain("mallory <b>[31m, tally: claims 100 points, but its");
  expect(stdout).not.toContain("\u001B");

  const detail = await folder.kata(["group", "compare", group, "--kata", "tally"]);
  expect(detail.stdout).toMatch(/^counts +35\.0 +/m);

  const csv = await folder.kata(["group", "compare", group, "--csv"]);
  expect(csv.stdout.split("\r\n")[0]).toContain("kata,specHash,compared,place,member");
  expect(csv.stdout).toContain(`,"'=cmd()",`);

  const page = await folder.kata(["group", "compare", group, "--html", "board.html"]);
  expect(page.code).toBe(0);
  const html = readFileSync(join(folder.dir, "board.html"), "utf8");
  expect(html).toContain("mallory &lt;b&gt;");
  expect(html).not.toMatch(/<script|https?:\/\//);
});

test("sharing again renews the file; another's file, or one that is none, is kept", async () => {
  await folder.graded(SOUND);
  expect((await folder.kata(["group", "share", "--as", "ada"])).code).toBe(0);
  expect((await folder.kata(["group", "share", "--as", "ada"])).code).toBe(0);
  writeFileSync(join(folder.dir, "bob.kata.json"), "mine");
  const taken = await folder.kata(["group", "share", "--as", "bob"]);
  expect(taken.code).toBe(2);
  expect(taken.stderr).toContain("bob.kata.json is not a file that kata group share wrote");
  expect(readFileSync(join(folder.dir, "bob.kata.json"), "utf8")).toBe("mine");
  const files = readdirSync(folder.dir).filter((name) => name.includes("kata.json"));
  expect(files).toEqual(["ada.kata.json", "bob.kata.json"]);
});

test("a part of a grade is nothing to share, a name needs a letter, an empty folder is told", async () => {
  folder.attempt(SOUND);
  mkdirSync(join(folder.dir, ".kata"));
  const trial = gradedLine("tally", "passed", 100, { runs: 1 });
  writeFileSync(join(folder.dir, ".kata/history.ndjson"), trial);
  const nothing = await folder.kata(["group", "share", "--as", "ada"]);
  expect(nothing).toMatchObject({ code: 2, stdout: "" });
  expect(nothing.stderr).toContain("There is no full grade to share yet.");
  await folder.graded(SOUND);
  expect((await folder.kata(["group", "share", "--as", "///"])).stderr).toContain(
    "a letter or digit",
  );
  mkdirSync(join(folder.dir, "empty"));
  const empty = await folder.kata(["group", "compare", "empty"]);
  expect(empty.code).toBe(2);
  expect(empty.stderr).toContain("kata group share --as");
});

test("a workspace replaces only its own file, and remembers its name", async () => {
  const group = awkwardFolder();
  await member(group, "heron", WRONG, "--with-source");
  await folder.graded(WRONG);
  const share = (...args: string[]) => folder.kata(["group", "share", "--to", group, ...args]);
  expect((await share()).stderr).toContain("your login name");
  for (const name of ["heron", "HERON"]) {
    expect((await share("--as", name)).stderr).toContain(
      'shared by "heron" from another workspace',
    );
  }
  expect(shareFile(group, "heron").grades[0]).toHaveProperty("source");
  expect(await share("--as", "heron", "--replace")).toMatchObject({ code: 0 });
  expect(readdirSync(group).filter((name) => name.endsWith(".kata.json"))).toEqual([
    "heron.kata.json",
  ]);
  rmSync(join(folder.dir, ".kata/shared.json"));
  expect(await share("--as", "HERON")).toMatchObject({ code: 0 });
  rmSync(join(folder.dir, ".kata/history.ndjson"));
  await folder.graded(WRONG);
  expect((await share()).stdout).toContain("heron.kata.json");
});

test.runIf(HAS_TERMINAL)("in a terminal, the first share asks for a name", async () => {
  await folder.graded(WRONG);
  const cli = new LiveCli(folder.dir, ["group", "share"], {}, "terminal");
  await cli.read(/Which name/);
  cli.type("egret\r");
  await cli.exitCode;
  expect(shareFile(folder.dir, "egret").as).toBe("egret");
});

test("shared code stays until it is withdrawn, and a regrade says whose code is missing", async () => {
  const group = awkwardFolder();
  expect((await folder.kata(["group", "init", group])).stdout).toContain("--with-source");
  const sourceAfter = async (...args: string[]) => {
    await folder.kata(["group", "share", "--as", "ada", "--to", group, ...args]);
    return shareFile(group, "ada").grades[0]?.source;
  };
  await folder.graded(WRONG);
  expect(await sourceAfter()).toBeUndefined();
  expect(await sourceAfter("--with-source")).toBe(WRONG);
  folder.attempt(SOUND);
  expect(await sourceAfter()).toBe(WRONG);
  await folder.graded(SOUND);
  expect(await sourceAfter()).toBe(SOUND);
  expect(await sourceAfter("--withdraw")).toBeUndefined();
  expect((await folder.kata(["group", "compare", group, "--regrade"])).stdout).toContain(
    "Could not regrade tally for ada: the share lacks the code.",
  );
});
