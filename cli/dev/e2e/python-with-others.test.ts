import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const solution = (extension: string) =>
  readFileSync(
    join(PACKAGE_ROOT, `solutions/load-balancing/round-robin/solution.${extension}`),
    "utf8",
  );
const FAULTY = solution("py").replace("self._members.remove(id)", "pass");

test("a class hands in both languages", async () => {
  const cwd = awkwardFolder();
  const submissions = [
    ["python", "round_robin.py", solution("py")],
    ["typescript", "round-robin.ts", solution("ts")],
    ["keeps-removed", "round_robin.py", FAULTY],
  ] as const;
  for (const [student, file, source] of submissions) {
    mkdirSync(join(cwd, "class", student), { recursive: true });
    writeFileSync(join(cwd, "class", student, file), source);
  }
  await runCli(cwd, "class grade class --katas round-robin --out results --no-budget".split(" "));
  const grades = readFileSync(join(cwd, "results/grades.csv"), "utf8");
  expect(grades).toContain('"python","round-robin","passed"');
  expect(grades).toContain('"typescript","round-robin","passed"');
  expect(grades).toContain('"keeps-removed","round-robin","failed"');
});

test("a group grades a member's Python again", async () => {
  const cwd = awkwardFolder();
  const kata = async (line: string) => (await runCli(cwd, line.split(" "))).stdout;
  await kata("start round-robin --language python");
  writeFileSync(join(cwd, "attempts/round-robin/round_robin.py"), FAULTY);
  // Unlike a solved attempt, this is not timed, so its score does not depend on the machine.
  const { points } = JSON.parse(await kata("grade --json")).score;
  expect(points).toBeGreaterThan(0);
  await kata("group init group");
  await kata("group share --as member --to group --with-source");
  expect(await kata("group compare group --regrade")).toMatch(
    new RegExp(`member .*\\b${points}\\b.* verified here`),
  );
});
