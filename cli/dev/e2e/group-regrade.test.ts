import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { awkwardFolder } from "./run-cli.ts";
import { SOUND, TallyFolder } from "./tally-folder.ts";
import { copyOfUntimedToys } from "./untimed-toys.ts";

const WRONG = SOUND.replace("this.count(word) + 1", "this.count(word) * 2 + 1");

test("a regrade exposes a forged share, and its results stay for later comparisons", async () => {
  const [group, root] = [awkwardFolder(), copyOfUntimedToys()];
  for (const [name, source, ...options] of [
    ["Ada", SOUND, "--with-source"],
    ["Bob", WRONG, "--with-source"],
    ["Cy", SOUND],
  ] as const) {
    const own = new TallyFolder("tally", root);
    await own.graded(source);
    await own.kata(["group", "share", "--as", name, "--to", group, ...options]);
  }
  const read = (name: string) => JSON.parse(readFileSync(join(group, `${name}.kata.json`), "utf8"));
  const write = (name: string, share: object) =>
    writeFileSync(join(group, `${name}.kata.json`), JSON.stringify(share));
  const forged = read("bob");
  forged.as = "mallory <b>\u001B[31m";
  forged.grades[0].points = 100;
  write("mallory", forged);
  // Simulates a ratio that was measured on another machine.
  const measured = read("ada");
  measured.grades[0].budgets[0].ratio = 0.5;
  write("ada", measured);

  const folder = new TallyFolder("tally", root);
  const env = { XDG_STATE_HOME: awkwardFolder() };
  const again = await folder.kata(["group", "compare", group, "--regrade", "--json"], env);
  expect(again.code).toBe(1);
  const { regraded } = JSON.parse(again.stdout) as {
    regraded: { member: string; points: number; differs?: string }[];
  };
  const byName = new Map(regraded.map(({ member: name, ...rest }) => [name, rest]));
  expect(byName.size).toBe(3);
  const [{ standings }] = JSON.parse(again.stdout).katas;
  expect(standings.slice(2)).toMatchObject([
    { place: 3 },
    { place: 3, grade: { points: byName.get("Bob")?.points } },
  ]);
  const { grade } = standings.find((it: { member: string }) => it.member === "Ada");
  expect(grade.budgets).toMatchObject([{ ratio: 1 }]);
  expect(byName.get("Ada")).toMatchObject({ points: 100, result: { budgets: grade.budgets } });
  expect(byName.get("Ada")?.differs).toBeUndefined();
  expect(byName.get("mallory <b>[31m")?.differs).toMatch(/points here \(rejected\)/);

  const later = await folder.kata(["group", "compare", group, "--json"], env);
  expect([later.code, JSON.parse(later.stdout)]).toEqual([0, JSON.parse(again.stdout)]);
});
