import { spawnSync } from "node:child_process";
import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { PackFolder } from "./pack-folder.ts";
import { awkwardFolder, spawnCli } from "./run-cli.ts";
import { SOUND, TallyFolder, TOYS } from "./tally-folder.ts";

test("every locked package has an integrity hash and no address", () => {
  const { packages } = JSON.parse(readFileSync(join(PACKAGE_ROOT, "package-lock.json"), "utf8"));
  expect(
    Object.keys(packages).filter(
      (name) => name !== "" && (!packages[name].integrity || packages[name].resolved),
    ),
  ).toEqual([]);
});

test("a new pack type-checks with nothing installed, and so does a clone of it", async () => {
  const place = await PackFolder.create("acme");
  const tsc = [join(PACKAGE_ROOT, "node_modules/typescript/bin/tsc"), "-p", place.pack];
  expect(spawnSync(process.execPath, tsc, { encoding: "utf8" })).toMatchObject({
    stdout: "",
    status: 0,
  });
  expect(place.read("package.json")).not.toMatch(/dependencies/i);
  const written = place.read("tsconfig.json");
  rmSync(join(place.pack, "tsconfig.json"));
  await place.kata(["--pack", "../acme", "author", "docs"]);
  expect(place.read("tsconfig.json")).toBe(written);
});

test("a grade ends where process groups cannot be killed, as on Windows", async () => {
  const folder = TallyFolder.withoutBudgets();
  folder.attempt(SOUND);
  const noGroups = `process.kill = () => { throw new Error("ESRCH"); };`;
  const env = {
    KATA_ROOT: TOYS,
    KATA_PROTECTIONS: "permission",
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(noGroups)}`,
  };
  expect(await spawnCli(folder.dir, ["grade", "--no-budget"], env)).toMatchObject({ code: 0 });
});

test.each([
  [["grade", "tally"], "attempt-missing", 3],
  [["grade", "tallly"], "unknown-kata", 2],
  [["list", "--nope"], "usage", 2],
])("%j --json prints its error as JSON", async (args, code, exitCode) => {
  const run = await TallyFolder.withoutBudgets().kata([...args, "--json"]);
  expect(run.code).toBe(exitCode);
  expect(JSON.parse(run.stdout)).toMatchObject({ schemaVersion: 1, error: { code, exitCode } });
});

test("regrade --all finds an ungraded attempt, whose imports start at the target of its link", async () => {
  const folder = TallyFolder.withoutBudgets();
  const link = join(folder.attempt(""), "tally.ts");
  const elsewhere = awkwardFolder();
  writeFileSync(join(elsewhere, "entry.ts"), 'export * from "./code.ts";');
  writeFileSync(join(elsewhere, "code.ts"), SOUND);
  rmSync(link);
  symlinkSync(join(elsewhere, "entry.ts"), link);
  const { stdout } = await folder.kata(["grade", "--all", "--json"]);
  expect(JSON.parse(stdout).regraded).toMatchObject([{ kata: "tally", after: { points: 100 } }]);
});

test("under npx, printed commands use npx without downloads, and data stays as it is", async () => {
  const folder = TallyFolder.withoutBudgets();
  const npx = (...args: string[]) => folder.kata(args, { npm_command: "exec" });
  expect((await npx("start", "tally")).stdout).toContain("Grade:   npx --no -- kata grade tally");
  const { stdout, stderr } = await npx("grade", "nope", "--json");
  expect(stderr).toMatch(/no kata "nope"[^]*: npx --no -- kata list/);
  expect(stdout).toContain(": kata list");
});
