import { existsSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { Candidate } from "./candidate.ts";
import { runCli } from "./run-cli.ts";
import { SOUND } from "./tally-folder.ts";
import { toysWithoutBudgets } from "./untimed-toys.ts";

const FILE = "repairs/tally/tally.ts";
let user: Candidate;
beforeEach(() => {
  user = new Candidate();
  user.root = toysWithoutBudgets();
});

test("a repair is locked with the solution, and one that cannot be made gives nothing up", async () => {
  expect(await user.kata("practice", "repair", "tally")).toContain(
    "kata practice repair tally --give-up",
  );
  expect(await user.kata("practice", "repair", "tally", "--give-up", "--bugs", "8")).toContain(
    "8 mistakes",
  );
  expect(existsSync(join(user.dir, FILE))).toBe(false);
  expect(await user.kata("review", "tally", "--solution")).toContain("unlocks when you solve it");
});

test("one seed plants the same mistakes for everyone; any fix counts, but never as a pass", async () => {
  const other = new Candidate();
  other.root = toysWithoutBudgets();
  for (const each of [user, other])
    await each.kata("practice", "repair", "tally", "--give-up", "--seed", "4");
  expect(user.read(FILE)).toBe(other.read(FILE));
  expect(await user.kata("practice", "repair", "tally")).toMatch(/\d of \d properties fail/);

  user.write(FILE, "export class {");
  expect(await user.json("practice", "repair", "tally", "--done")).toMatchObject({ state: "open" });

  user.write(FILE, SOUND.replaceAll("#counts", "#seen"));
  const graded = await runCli(join(user.dir, "repairs/tally"), ["grade"], { KATA_ROOT: user.root });
  expect(graded.stderr).toContain("This file is a repair");
  user.minute = 12;
  expect(await user.kata("practice", "repair", "tally")).toContain(
    "100/100: 3 of 3 mistakes gone, nothing else broken, 12 min",
  );
  expect(await user.kata("history")).toMatch(/^repair +1 +12 +100$/m);
  expect(await user.json("status")).toMatchObject({ passed: 0 });
});

test("a blind repair runs nothing before its end, and scores the mistakes that are gone", async () => {
  await user.kata("practice", "repair", "tally", "--give-up", "--blind");
  const planted = user.read(FILE);
  expect(planted).not.toContain("RangeError");
  expect(await user.kata("practice", "repair", "tally")).not.toContain("fail");
  const tested = await runCli(join(user.dir, "repairs/tally"), ["test"], { KATA_ROOT: user.root });
  expect(tested.stderr).toContain("a blind repair");

  user.write(FILE, planted.replace("count(word) + 2", "count(word) + 1"));
  expect(await user.json("practice", "repair", "tally", "--done")).toMatchObject({
    bugs: 3,
    gone: 1,
    broken: [],
    linesChanged: 1,
    points: 33,
  });
});

test("a fix that breaks something else costs half", async () => {
  await user.kata("practice", "repair", "tally", "--give-up", "--bugs", "1", "--seed", "4");
  expect(user.read(FILE)).not.toContain("RangeError");
  user.write(FILE, SOUND.replace("count(word) + 1", "count(word) + 3"));
  const text = await user.kata("practice", "repair", "tally", "--done");
  expect(text).toContain("Your changes broke: counts");
  expect(text).toContain("50/100: 1 of 1 mistakes gone");
});
