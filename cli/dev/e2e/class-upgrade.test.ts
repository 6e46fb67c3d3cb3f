import { appendFileSync, cpSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ReleasedHome } from "./released-home.ts";

const GRADE = ["class", "grade", "../submissions", "--designs", "url-shortener"];
const KEPT = { status: "passed", points: 77, afterRegrade: { status: "failed" } };
const REGRADED = { status: "failed" };

/** The class that 0.5.0 graded, as if that release had passed Bob's failing worksheet. */
function upgradedClass() {
  const home = new ReleasedHome("0.5.0");
  const file = "results/state/grades/d072f7aab500a772989c0e619863a17b.sheet.json";
  const sheet = { ...home.json<{ sheet: object }>(file).sheet, status: "passed", points: 77 };
  writeFileSync(join(home.dir, file), JSON.stringify({ sheet }));
  const bobAfter = async (...args: string[]) =>
    JSON.parse((await home.kata(...args, "--json")).stdout).grades[1];
  const gradeBob = (...options: string[]) => bobAfter(...GRADE, "--out", "../results", ...options);
  return { home, bobAfter, gradeBob };
}

test("an unchanged sheet keeps its grade, and the change is listed until --regrade applies it", async () => {
  const { home, gradeBob } = upgradedClass();
  const kept = await gradeBob();
  expect(kept).toMatchObject({ ...KEPT, specHash: "6254973d31b3" });
  const { stdout } = await home.kata(...GRADE, "--out", "../results");
  expect(stdout).toContain(
    `bob, designs/url-shortener: 77 (passed) would become ${kept.afterRegrade.points} (failed)`,
  );
  expect(stdout.replaceAll(/\s+/g, " ")).toContain("This class began with kata 0.8.0 or earlier");
  expect(kept).not.toHaveProperty("kataVersion");
  const regraded = await gradeBob("--regrade");
  expect(regraded).toMatchObject(kept.afterRegrade);
  expect(regraded).not.toHaveProperty("afterRegrade");
  expect(regraded).toHaveProperty("kataVersion");
  expect(await gradeBob()).toEqual(regraded);
  expect((await home.kata(...GRADE, "--out", "../results")).stdout).not.toContain("--regrade");
});

test("other terms or an edit of the sheet give a new grade at once", async () => {
  const { home, gradeBob } = upgradedClass();
  expect(await gradeBob("--set", "newUrls=200M/month")).toMatchObject(REGRADED);
  expect(await gradeBob()).toMatchObject(KEPT);
  appendFileSync(join(home.dir, "submissions/bob.md"), "\nA note.\n");
  expect(await gradeBob()).toMatchObject(REGRADED);
});

test("a ruling replaces only the grades of the sheets that it applies to", async () => {
  const { home, gradeBob } = upgradedClass();
  const rulings = ["--rulings", "../rulings.json"];
  const sheet = "../results/sheets/bob/url-shortener.md";
  await home.kata("worksheet", "grade", sheet, "--reject=design.cost=190", "--by=eve", ...rulings);
  expect(await gradeBob(...rulings)).toMatchObject(REGRADED);
  const [ruling] = home.json<object[]>("rulings.json");
  const stored = [{ ...ruling, text: "another sheet's line" }];
  writeFileSync(join(home.dir, "rulings.json"), JSON.stringify(stored));
  expect(await gradeBob(...rulings)).toMatchObject(KEPT);
});

test("a grade outlasts a run without its sheet", async () => {
  const { home, gradeBob } = upgradedClass();
  renameSync(join(home.dir, "submissions/bob.md"), join(home.dir, "bob.md"));
  expect(await gradeBob()).toBeUndefined();
  cpSync(join(home.dir, "bob.md"), join(home.dir, "submissions/bob.md"));
  expect(await gradeBob()).toMatchObject(KEPT);
});

test("merged shards keep a grade that only one of them has stored", async () => {
  const { home, bobAfter } = upgradedClass();
  await home.kata(...GRADE, "--fresh-seed", "1", "--shard", "1/2", "--out", "../results");
  await home.kata(...GRADE, "--fresh-seed", "1", "--shard", "2/2", "--out", "../new");
  const bob = await bobAfter("class", "report", "../new", "../results", "--out", "../merged");
  expect(bob).toMatchObject(KEPT);
});
