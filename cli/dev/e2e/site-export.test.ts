import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { filesUnder } from "../../../graders/files/files-under.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { exportingFolder, exportSite, visitSite, withoutOfflineCopy } from "./exported-site.ts";
import { PackFolder, SOUND } from "./pack-folder.ts";
import { runCli } from "./run-cli.ts";
import { skipProof } from "./skip-proof.ts";
import { TOYS } from "./tally-folder.ts";

const env = { KATA_ROOT: TOYS };

test("an export replaces only an earlier export, and holds nothing of the user's", async () => {
  const cwd = exportingFolder();
  const exportTo = (...args: string[]) => runCli(cwd, ["open", "--export", ...args], env);
  await runCli(cwd, ["start", "tally"], env);
  writeFileSync(join(cwd, "attempts/tally/tally.ts"), "// what I alone have typed");
  for (const taken of [".", "attempts/tally/tally.ts"])
    expect((await exportTo(taken)).stderr).toContain("holds something other than an exported site");
  expect((await exportTo("site", "--port", "1")).code).toBe(2);

  mkdirSync(join(cwd, "site/.git"), { recursive: true });
  expect(JSON.parse((await exportTo("site", "--json")).stdout)).toMatchObject({
    katas: 6,
    packs: [],
  });
  const texts = () => filesUnder(join(cwd, "site")).map((file) => readFileSync(file, "latin1"));
  const first = texts();
  expect(
    first.filter((text) => text.includes("what I alone have typed") || text.includes(TOYS)),
  ).toEqual([]);

  const record = join(cwd, "site/kata-site.json");
  writeFileSync(record, readFileSync(record, "utf8").replace("[", '["old.js",'));
  writeFileSync(join(cwd, "site/old.js"), "");
  expect((await exportTo("site")).stdout).toContain("can download its specs and solutions");
  expect(texts().join() === first.join()).toBe(true);
  expect(existsSync(join(cwd, "site/.git"))).toBe(true);
});

test(
  "a pack for students is graded in a tab, and its solutions are nowhere in the site",
  IN_BROWSER,
  async ({ ownPage }) => {
    const folder = await PackFolder.create("acme");
    const [solution, mark] = ["solutions/basics/high-water-mark/solution.ts", "the coach's secret"];
    folder.write(solution, `${folder.read(solution)}// ${mark}\n`);
    skipProof(folder.pack, folder.pack);
    const built = join(folder.workspace, "built");
    const build = await runCli(folder.pack, ["pack", "build", "--for", "students", "--out", built]);
    expect(build.code).toBe(0);
    writeFileSync(join(built, "answers.txt"), mark);
    const site = withoutOfflineCopy(await exportSite(env, ["--pack", built]));
    expect(filesUnder(site).filter((file) => readFileSync(file, "utf8").includes(mark))).toEqual(
      [],
    );
    expect(readdirSync(join(folder.pack, ".github/workflows"))).toEqual(["site.yml"]);

    const { tab } = await visitSite(ownPage, site);
    const slug = "acme/high-water-mark";
    await tab.call("katas.start", { slug, again: false });
    expect(await tab.grade(slug, SOUND)).toMatchObject({ solved: true, advisory: true });
    expect(await tab.call("katas.read", { slug })).toMatchObject({
      state: "solved",
      review: "none",
    });
    expect(await tab.call("progress.history")).toMatchObject([
      { attempts: [{ grades: [{ isByOlderSpec: false }] }] },
    ]);
  },
);
