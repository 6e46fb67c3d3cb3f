import { expect, test } from "vitest";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { isProven } from "../../../graders/katas/verify/content-hash.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

test("a full proof is recorded, outlives a change of prose, and ends with one of code", async () => {
  const place = await PackFolder.untimed("acme");
  const verify = (...args: string[]) => place.asCollection(["author", "verify", ...args]);
  const proven = () => isProven(loadKata({ root: place.pack }, "high-water-mark"));
  const quick = JSON.parse((await verify("--quick", "--json")).stdout).results[0];
  expect([quick.findings, quick.budgets, proven()]).toEqual([[], {}, false]);
  expect((await verify("--quick")).stdout).toContain("checked before (quick)");
  const full = await verify("--unproven");
  expect(full).toMatchObject({ code: 0, stdout: expect.not.stringContaining("before") });

  place.edit(`solutions/${EXAMPLE}/NOTES.md`, "Walk-through", "Notes");
  place.edit(`solutions/${EXAMPLE}/MISTAKES.md`, ". Caught", ", sadly. Caught");
  place.edit(`katas/${EXAMPLE}/README.md`, "?", ", and why?");
  expect((await verify("--unproven")).stdout).toContain("there is nothing to verify");
  expect((await verify("--all")).stdout).toContain("verified before");

  for (const [file, from, to] of [
    [`solutions/${EXAMPLE}/solution.ts`, "true", "!false"],
    [`solutions/${EXAMPLE}/MISTAKES.md`, "`is-the-highest`", "`starts-at-zero`"],
    [`spec/${EXAMPLE}/high-water-mark.bench.ts`, "maxRatio: 5", "maxRatio: 6"],
    [`katas/${EXAMPLE}/README.md`, "\n6. ", "\n7. "],
  ] as const) {
    const before = place.read(file);
    place.edit(file, from, to);
    expect([file, proven()]).toEqual([file, false]);
    place.write(file, before.replaceAll("\n", "\r\n"));
    expect([file, proven()]).toEqual([file, true]);
  }
  place.edit(`solutions/${EXAMPLE}/solution.ts`, "true", "false");
  expect(await verify("--quick")).toMatchObject({ code: 1 });
});

test("nothing else is run after a reference that fails", async () => {
  const place = await PackFolder.create("acme");
  place.edit(
    `solutions/${EXAMPLE}/solution.ts`,
    "export class",
    "throw new Error();\nexport class",
  );
  const { code, stdout } = await place.asCollection(["author", "verify", "--all", "--json"]);
  const [{ findings, matrix, budgets }] = JSON.parse(stdout).results;
  expect([code, matrix, budgets]).toEqual([1, {}, {}]);
  expect(findings).toMatchObject([{ check: "reference-passes" }]);
});

test("a quick check notices a bench that cannot load, and a proof one without a budget", async () => {
  const place = await PackFolder.create("acme");
  const bench = `spec/${EXAMPLE}/high-water-mark.bench.ts`;
  place.write(bench, `${place.read(bench)}\nthrow new Error("no data");\n`);
  const { stdout } = await place.asCollection(["author", "verify", "--quick", "--json"]);
  expect(JSON.parse(stdout).results[0].findings).toMatchObject([
    { check: "bench-loads", message: expect.stringContaining("no data") },
  ]);
  const empty = 'export const bench = defineBench("high-water-mark", {});';
  place.write(bench, `import { defineBench } from "kata/harness";\n${empty}\n`);
  const proof = await place.asCollection(["author", "verify", "--all", "--json"]);
  expect(JSON.parse(proof.stdout).results[0].findings).toMatchObject([
    { check: "bench-loads", message: "the bench declares no budget" },
  ]);
});
