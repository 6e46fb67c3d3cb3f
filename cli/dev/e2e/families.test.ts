import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { specHash } from "../../../graders/katas/catalog/hash/spec-hash.ts";
import { GradeReport } from "../../../graders/model/grade-report.ts";
import { EXAMPLE, PackFolder, SOUND } from "./pack-folder.ts";
import { runCli } from "./run-cli.ts";
import { skipProof } from "./skip-proof.ts";

const SLUG = "acme/high-water-mark";
const SPEC = `spec/${EXAMPLE}/high-water-mark.spec.ts`;
const BENCH = `spec/${EXAMPLE}/high-water-mark.bench.ts`;
const FAMILY = "spec/basics/offsets/invalid.ts";
const INVALID = 'export { BAD } from "./values.ts";\n';

let place: PackFolder;
let env: Record<string, string>;
const coach = (...args: string[]) => runCli(place.pack, args, env);
const grade = () =>
  coach("--pack", ".", "grade", SLUG, "--file", "mine.ts", "--no-budget", "--json");

beforeAll(async () => {
  place = await PackFolder.untimed("acme");
  env = { XDG_STATE_HOME: join(place.workspace, "../state-home") };
  place.write("mine.ts", SOUND);
  const [declaration = ""] = /^const BAD .*$/m.exec(place.read(SPEC)) ?? [];
  place.write("spec/basics/offsets/values.ts", `export ${declaration}\n`);
  place.write(FAMILY, INVALID);
  place.edit(SPEC, declaration, 'import { BAD } from "../offsets/invalid.ts";');
  place.write(BENCH, `import "../offsets/invalid.ts";\n${place.read(BENCH)}`);
});

test.each([
  ['import "node:fs";', 'invalid.ts:1: import "node:fs"'],
  ['import "../high-water-mark/high-water-mark.bench.ts";', 'invalid.ts:1: import "../high-water'],
])("a family may not say %s", async (line, complaint) => {
  place.write(FAMILY, `${line}\n${INVALID}`);
  const run = await grade();
  place.write(FAMILY, INVALID);
  expect(run.code).toBe(4);
  expect(run.stdout + run.stderr).toContain(complaint.replaceAll('"', '\\"'));
});

test("a new kata cannot take a family's name", async () => {
  const run = await coach("--pack", ".", "author", "new", "offsets", "--chapter", "basics");
  expect(run).toMatchObject({ code: 2, stderr: expect.stringContaining("a family's folder") });
});

test("a pack for students carries a family, and its proof covers it", async () => {
  const quick = await coach("author", "verify", "--quick", "--json");
  expect(JSON.parse(quick.stdout).results).toMatchObject([{ kata: SLUG, findings: [] }]);
  skipProof(place.pack, place.pack);
  const { stdout, stderr } = await coach("pack", "build", "--for", "students");
  const fingerprint = /--fingerprint (\S+)/.exec(stdout)?.[1] ?? stderr;
  const student = (...args: string[]) => place.kata(args, env);
  const added = await student(
    "pack",
    "add",
    "../acme/acme-for-students",
    "--fingerprint",
    fingerprint,
  );
  expect(added).toMatchObject({ code: 0 });
  const attempt = ["grade", SLUG, "--file", "../acme/mine.ts", "--json"];
  const report = GradeReport.parse(JSON.parse((await student(...attempt)).stdout));
  expect(report.specHash).toBe(specHash(loadKata({ root: place.pack }, "high-water-mark")));
  expect(new Set(report.properties.map(({ outcome }) => outcome))).toEqual(new Set(["held"]));
  expect(report.budgets).not.toEqual([]);
  place.write(`acme-for-students/${FAMILY}`, "export const BAD = [];\n");
  expect(await student(...attempt)).toMatchObject({ code: 4 });
}, 240_000);
