import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const solution = (extension: string) =>
  readFileSync(join(PACKAGE_ROOT, `solutions/caching/lru-cache/solution.${extension}`), "utf8");

test("a class hands in both languages", async () => {
  const cwd = awkwardFolder();
  const submissions = [
    ["python", "lru_cache.py", solution("py")],
    ["typescript", "lru-cache.ts", solution("ts")],
    ["evicts-newest", "lru_cache.py", solution("py").replace("last=False", "last=True")],
  ] as const;
  for (const [student, file, source] of submissions) {
    mkdirSync(join(cwd, "class", student), { recursive: true });
    writeFileSync(join(cwd, "class", student, file), source);
  }
  await runCli(cwd, "class grade class --katas lru-cache --out results --no-budget".split(" "));
  const grades = readFileSync(join(cwd, "results/grades.csv"), "utf8");
  expect(grades).toContain('"python","lru-cache","passed"');
  expect(grades).toContain('"typescript","lru-cache","passed"');
  expect(grades).toContain('"evicts-newest","lru-cache","failed"');
});

test("a group grades a member's Python again", { timeout: 180_000 }, async () => {
  const cwd = awkwardFolder();
  const kata = async (line: string) => (await runCli(cwd, line.split(" "))).stdout;
  await kata("start lru-cache --language python");
  writeFileSync(join(cwd, "attempts/lru-cache/lru_cache.py"), solution("py"));
  await kata("grade");
  await kata("group init group");
  await kata("group share --as member --to group --with-source");
  expect(await kata("group compare group --regrade")).toMatch(/member +solved .* verified here/);
});
