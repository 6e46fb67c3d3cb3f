import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { resolvePacks } from "../../../graders/records/packs/resolve-packs.ts";
import { startMock } from "../../../graders/rounds/lifecycle/start-mock.ts";
import { createContext } from "../../context.ts";
import { runCommandLine } from "../../run-command-line.ts";
import { followName, followNames, lastWorksheet } from "./follow-name.ts";

const home = makeScratchFolder("names");
afterAll(() => removeScratchFolder(home));

const NAME = "url-shortener";
const [SHEET, CODE] = [`worksheets/${NAME}.md`, `attempts/${NAME}/${NAME}.ts`];
for (const pack of ["acme", "gym"]) {
  const manifest = join(home, pack, "package.json");
  cpSync(join(PACKAGE_ROOT, "cli/dev/e2e/released/0.2.0/acme"), dirname(manifest), {
    recursive: true,
  });
  writeFileSync(manifest, readFileSync(manifest, "utf8").replaceAll("acme", pack));
}
for (const name of ["lru-cache", "caching"]) mkdirSync(join(home, "gym/katas/basics", name));

let count = 0;
function workspace(files = [] as string[], packs = [] as string[]) {
  const cwd = join(home, `work-${(count += 1)}`);
  mkdirSync(cwd);
  for (const file of files) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), "");
  }
  const printed = { stdout: "", stderr: "" };
  const base = {
    ...createContext(process),
    cwd,
    env: {},
    isTty: false,
    stdout: { write: (text: string) => (printed.stdout += text) },
    stderr: { write: (text: string) => (printed.stderr += text) },
  };
  const ctx = {
    ...base,
    packs: resolvePacks(
      base,
      packs.map((pack) => join(home, pack)),
    ),
  };
  return {
    ctx,
    printed,
    follow: (command: string, word: string, args = {}, key = "slug") =>
      followName({ command, ctx, args: { [key]: word, ...args } }, key, word),
    async kata(line: string) {
      Object.assign(printed, { stdout: "", stderr: "" });
      const code = await runCommandLine(ctx, line.split(" "));
      return { code, ...printed };
    },
  };
}

test("a name means the kata, even if only a passing worksheet has it", async () => {
  const { kata } = workspace();
  await kata(`worksheet ${NAME} --for answers --out ${SHEET}`);
  const grade = await kata(`grade ${NAME} --json`);
  expect([grade.code, JSON.parse(grade.stdout).error.code]).toEqual([3, "attempt-missing"]);
  expect(grade.stderr).toContain(`kata grade designs/${NAME}`);
  for (const [command, text] of [
    ["show", "Contract"],
    ["hint", "Hint 1 of 3"],
  ] as const)
    expect(await kata(`${command} ${NAME}`)).toMatchObject({
      stdout: expect.stringContaining(text),
      stderr: expect.stringContaining(`kata ${command} designs/${NAME}`),
    });
  const history = JSON.parse((await kata(`history ${NAME} --json`)).stdout);
  expect(history.katas).toMatchObject([{ kata: NAME }]);
});

test("designs/<name> means the worksheet, as does no name", async () => {
  const { kata } = workspace();
  await kata(`worksheet ${NAME}`);
  const hint = await kata(`hint designs/${NAME}`);
  expect(hint.stdout).toContain(`Help with the worksheet ${NAME}`);
  expect((await kata("hint")).stdout).toBe(hint.stdout);
  const grade = await kata(`grade designs/${NAME} --json`);
  expect(JSON.parse(grade.stdout)).toMatchObject({ system: NAME, reached: false });
  expect(grade).toMatchObject({ code: 1, stderr: "" });
  expect((await kata(`show designs/${NAME}`)).stdout).toContain("kata-worksheet:");
  expect((await kata(`history designs/${NAME}`)).stdout).toContain("No mock interview");
  expect((await kata(`review ${NAME}`)).stderr).toContain(`kata worksheet ${NAME} --for answers`);
  expect((await kata("grade --json")).stdout).toBe(grade.stdout);
});

test.each(["grade twitter --json", "grade --json"])(
  "%s grades a worksheet whose name no kata has",
  async (line) => {
    const { kata } = workspace();
    await kata("worksheet twitter");
    expect(JSON.parse((await kata(line)).stdout)).toMatchObject({ system: "twitter" });
  },
);

test("during a mock interview, a command without a name is not about a worksheet", async () => {
  const { ctx } = workspace([SHEET]);
  expect(await lastWorksheet(ctx)).toBe(NAME);
  startMock(ctx, { format: "system", task: "twitter-service", plannedMinutes: 45 });
  expect(await lastWorksheet(ctx)).toBeUndefined();
});

test("start writes the worksheet of a name that has no kata, and mentions one that has", async () => {
  const { kata, follow, printed } = workspace();
  expect((await kata("start twitter")).stdout).toContain("Wrote worksheets/twitter.md");
  expect((await follow("start", NAME)).instead).toBeUndefined();
  expect(printed.stderr).toContain(`kata worksheet ${NAME}`);
});

test.each([
  ["nothing is begun", [], {}],
  ["the kata is begun", [CODE], {}],
  ["the worksheet is begun", [SHEET], {}],
  ["both are begun", [CODE, SHEET], {}],
  ["a file is named", [SHEET], { file: "mine.ts" }],
  ["an option is only for code", [SHEET], { budget: false }],
])("a grade is of the kata if %s", async (_, files, args) => {
  const { follow, printed } = workspace(files);
  const call = await follow("grade", NAME, args);
  expect([call.args["slug"], call.instead]).toEqual([NAME, undefined]);
  expect(printed.stderr.includes(`kata grade designs/${NAME}`)).toBe(files.includes(SHEET));
});

test("open and mock take a design only if no kata has its name", async () => {
  const { follow } = workspace([SHEET]);
  expect((await follow("open", NAME, {}, "name")).args).toEqual({ name: NAME });
  expect((await follow("mock", "twitter", {}, "task")).args).toMatchObject({ format: "design" });
  // `mock` ignores the begun worksheet, so that one command gives every member of a group the same task.
  expect((await follow("mock", NAME, {}, "task")).args).toEqual({ task: NAME });
});

test.each([
  ["watch twitter", /design worksheet: kata open designs\/twitter\n.*twitter-service/],
  ["start twitter --language python", /design worksheet: kata worksheet twitter/],
  ["worksheet lru-cache", /coding kata: kata start lru-cache/],
  ["practice flaws lru-cache", /coding kata: kata start lru-cache/],
])("%s names the other kind", async (line, advice) => {
  expect(await workspace().kata(line)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(advice),
  });
});

test("a pack's kata needs no namespace", async () => {
  const { ctx, follow, kata } = workspace([], ["acme"]);
  const [short, full] = ["high-water-mark", "acme/high-water-mark"];
  for (const command of ["start", "grade", "watch", "practice hunt", "author where"])
    expect((await follow(command, short)).args).toEqual({ slug: full });
  const args = { slugs: [short, "acme"], katas: `lru-cache,${short}`, kata: short };
  expect(followNames({ command: "class grade", ctx, args }, Object.keys(args)).args).toEqual({
    slugs: [full, "acme"],
    katas: `lru-cache,${full}`,
    kata: full,
  });
  expect((await kata(`--pack ../acme show ${short}`)).stdout).toContain("High-water mark");
});

test("of several katas with a name, ours is meant, then the begun one, or else the user is asked", async () => {
  const fresh = workspace([], ["acme", "gym"]);
  await expect(fresh.follow("start", "high-water-mark")).rejects.toThrow(
    "acme/high-water-mark or gym/high-water-mark",
  );
  expect((await fresh.follow("grade", "lru-cache")).args).toEqual({ slug: "lru-cache" });
  // "caching" is also a lesson, which `show` prefers to a pack's kata.
  expect((await fresh.follow("show", "caching")).args).toEqual({ slug: "caching" });
  const attempts = ["lru-cache", "high-water-mark"].map((it) => `attempts/gym/${it}/${it}.ts`);
  const begun = workspace(attempts, ["acme", "gym"]);
  expect((await begun.follow("grade", "lru-cache")).args).toEqual({ slug: "lru-cache" });
  expect(begun.printed.stderr).toContain("There is also gym/lru-cache");
  expect((await begun.follow("grade", "high-water-mark")).args).toEqual({
    slug: "gym/high-water-mark",
  });
});
