import { expect, test } from "vitest";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { checkFiles } from "../../../graders/katas/verify/verify-kata.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

const STATEMENT = `katas/${EXAMPLE}/README.md`;

test("the table of budgets follows the bench", async () => {
  const place = await PackFolder.create("acme");
  const docs = (...flags: string[]) =>
    place.kata(["--pack", "../acme", "author", "docs", ...flags]);
  place.edit(`spec/${EXAMPLE}/high-water-mark.bench.ts`, "maxRatio: 5", "maxRatio: 7");
  expect(await docs("--check")).toMatchObject({ code: 1 });
  await docs("acme/high-water-mark");
  const { stdout } = await place.asCollection(["show", "high-water-mark", "--rules"]);
  expect(stdout).toMatch(/Time: 3,000 offsets.*7×/);
});

test("a bench that reaches outside its pack is not loaded for the table", async () => {
  const place = await PackFolder.create("acme");
  place.edit(
    `spec/${EXAMPLE}/high-water-mark.bench.ts`,
    "export const",
    'import "node:fs";\nexport const',
  );
  expect((await place.kata(["--pack", "../acme", "author", "docs"])).stderr).toContain("node:fs");
});

test("a cited shared rule is printed with the rules, and with a failure after its claim", async () => {
  const place = await PackFolder.create("acme");
  place.edit(STATEMENT, "`value()` is 0.", "`value()` is 0 ([S2, S3](../../RULES.md)).");
  const { stdout } = await place.asCollection(["show", "high-water-mark", "--rules"]);
  expect(stdout).toMatch(/is 0 \(S2, S3\)[^]*S2\. Copies[^]*S3\. Instances share no state/);
  expect(stdout).not.toMatch(/S1|RULES\.md|<!--/);
  await place.asCollection([
    "author",
    "mistake",
    "high-water-mark",
    "starts-below",
    "--out",
    "a.ts",
  ]);
  const grade = await place.asCollection(["grade", "high-water-mark", "--file", "a.ts"]);
  expect(grade.stdout).toMatch(/S3\)\.\s+S2\.\s+Copies[^]*S3\.\s+Instances/);
  expect(grade.stdout).toMatch(
    /starts-at-zero {2}failed\n {2}Goal +a new mark stands at 0\n {2}Rule 1/,
  );

  place.edit(STATEMENT, "S3]", "S99]");
  const findings = checkFiles(loadKata({ root: place.pack }, "high-water-mark"));
  expect(findings).toMatchObject([{ message: expect.stringContaining("no shared rule S99") }]);
});
