import { expect, test } from "vitest";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

const STATEMENT = `katas/${EXAMPLE}/README.md`;

test("the table of budgets follows the bench", async () => {
  const place = await PackFolder.create("acme");
  const docs = (...flags: string[]) => place.kata(["--pack", "../acme", "docs", ...flags]);
  expect(await docs("--check")).toMatchObject({ code: 0 });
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
  expect((await place.kata(["--pack", "../acme", "docs"])).stderr).toContain("node:fs");
});

test("a cited shared rule is printed with the rules and with a failure", async () => {
  const place = await PackFolder.create("acme");
  place.edit(STATEMENT, "`value()` is 0.", "`value()` is 0 ([S2, S3](../../RULES.md)).");
  const { stdout } = await place.asCollection(["show", "high-water-mark", "--rules"]);
  expect(stdout).toMatch(/is 0 \(S2, S3\)[^]*S2\. Copies[^]*S3\. Instances share no state/);
  expect(stdout).not.toMatch(/S1|RULES\.md|<!--/);
  await place.asCollection(["mistake", "high-water-mark", "starts-below", "--out", "a.ts"]);
  const grade = await place.asCollection(["grade", "high-water-mark", "--file", "a.ts"]);
  expect(grade.stdout).toMatch(/S3\)\.\s+S2\.\s+Copies[^]*S3\.\s+Instances/);

  place.edit(STATEMENT, "S3]", "S99]");
  const verify = await place.asCollection(["verify", "high-water-mark", "--quick"]);
  expect(verify.stdout).toContain("there is no shared rule S99");
});
