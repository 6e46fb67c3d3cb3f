import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { SOUND, TallyFolder } from "./tally-folder.ts";
import { copyOfUntimedToys } from "./untimed-toys.ts";

test("list and status both name the kata that was started last", async () => {
  const dir = awkwardFolder();
  for (const slug of ["lru-cache", "token-bucket", "merkle-tree"])
    await runCli(dir, ["start", slug]);
  for (const command of ["list", "status"]) {
    expect((await runCli(dir, [command])).stdout).toMatch(/(Next|Go): +kata watch merkle-tree\n/);
  }
  expect((await runCli(dir, ["list", "--all"])).stdout.match(/ started$/gm)).toHaveLength(3);
});

test("a grade without budgets is a pass for no command; one of the first release still unlocks", async () => {
  const folder = TallyFolder.withoutBudgets();
  const ask = async (...command: string[]): Promise<unknown> =>
    JSON.parse((await folder.kata([...command, "--json"])).stdout);
  folder.attempt(SOUND);
  const { code, report } = await folder.report(["--no-budget"]);
  expect([code, report.verdict]).toEqual([0, "passed"]);
  expect(await ask("status")).toMatchObject({ passed: 0, begun: [{ slug: "tally", best: 70 }] });
  expect(await ask("practice", "drill")).toMatchObject({ drills: [] });
  expect(await ask("history")).toMatchObject({ katas: [{ attempts: [{ best: 70 }] }] });
  expect((await folder.kata(["group", "share", "--as", "ada"])).stderr).toContain("no full grade");
  for (const options of [["--solution"], []]) {
    expect((await folder.kata(["review", "tally", ...options])).stderr).toContain(
      "unlocks when you solve it",
    );
  }

  writeFileSync(join(folder.dir, ".kata/history.ndjson"), `${JSON.stringify(report)}\n`);
  expect(await folder.kata(["review", "tally", "--solution"])).toMatchObject({ code: 0 });
  expect(folder.history()).toHaveLength(1);
  expect(await ask("status")).toMatchObject({ passed: 0 });
});

test("the last report stands beside the history, and review keeps its budgets after a failure", async () => {
  const folder = new TallyFolder("tally", copyOfUntimedToys());
  const review = async (): Promise<unknown> =>
    JSON.parse((await folder.kata(["review", "tally", "--give-up", "--json"])).stdout);
  folder.attempt(SOUND);
  const { budgets } = (await folder.report()).report;
  expect(budgets).not.toEqual([]);
  folder.attempt("export const nothing = 0;");
  const { report } = await folder.report();
  const reports = join(folder.dir, ".kata/reports");
  expect(JSON.parse(readFileSync(join(reports, "tally.json"), "utf8"))).toEqual(report);
  expect(await review()).toMatchObject({ budgets });
  rmSync(reports, { recursive: true });
  expect(await review()).toMatchObject({ budgets: [] });
});
