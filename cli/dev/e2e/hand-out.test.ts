import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { Finding } from "../../../graders/model/index.ts";
import { PackFolder } from "./pack-folder.ts";
import { RANGE_SET, RANGE_SET_SOLUTION } from "./range-set.ts";
import { runCli } from "./run-cli.ts";

const SLUG = "acme/range-set";
let place: PackFolder;
const build = () => runCli(place.pack, ["pack", "build", "--for", "students", "--json"]);
const student = (line: string) =>
  place.kata(line.split(" "), { XDG_STATE_HOME: join(place.workspace, "../state") });

beforeAll(async () => {
  place = await PackFolder.create("acme");
  await runCli(place.pack, ["author", "new", "range-set"]);
  for (const [path, text] of Object.entries(RANGE_SET)) place.write(path, text);
});

test("a kata of four files is handed out with one command, and a student can work on it", async () => {
  const built = await build();
  expect(built.code, built.stderr).toBe(0);
  expect(built.stderr).toMatch(/not fully verified[^]*Add a budget/);
  const { katas, fingerprint } = JSON.parse(built.stdout);
  expect(katas).toEqual([SLUG]);

  const unaccepted = await student("pack add ../acme/acme-for-students");
  expect(unaccepted.code).toBe(0);
  expect(unaccepted.stdout).not.toMatch(/kata start|kata open/);
  expect(unaccepted.stdout).not.toContain(fingerprint);
  const accept = /kata (pack add .*)<.*>/.exec(unaccepted.stdout)?.[1];
  expect((await student(accept + fingerprint)).stdout).toContain(`kata start ${SLUG}`);
  expect(await student(`start ${SLUG}`)).toMatchObject({ code: 0 });
  expect((await student("pack add ../acme/acme-for-students")).stdout).not.toContain("kata start");

  expect(await student(`hint ${SLUG}`)).toMatchObject({ code: 0 });
  writeFileSync(join(place.workspace, `attempts/${SLUG}/range-set.ts`), RANGE_SET_SOLUTION);
  expect((await student(`grade ${SLUG}`)).stdout).toContain("Solved, 100/100");
  expect(await student(`review ${SLUG}`)).toMatchObject({ code: 0, stderr: "" });
});

test.for([
  [
    "the reference fails",
    "solutions/basics/range-set/solution.ts",
    "point < b",
    "point <= b",
    "covers is violated",
  ],
  [
    "the stub passes",
    "spec/basics/range-set/range-set.spec.ts",
    "const set =",
    "if (ranges) return;\nconst set =",
    "the stub passes",
  ],
] as const)("a build is refused if %s", async ([, path, from, to, why]) => {
  place.edit(path, from, to);
  const refused = await build();
  place.edit(path, to, from);
  expect(refused.code).toBe(4);
  expect(JSON.parse(refused.stdout).error).toMatchObject({
    code: "pack-unproven",
    message: expect.stringContaining(why),
  });
});

test("as in 0.7.0, levels are not checked if a finding about the example tests is waived", async () => {
  const level = {
    title: "Cover",
    task: "Cover it.",
    rules: [1],
    properties: ["covers"],
    examples: ["gone"],
  };
  place.write(
    "katas/basics/range-set/examples.test.ts",
    'import { test } from "vitest";\ntest("nothing", () => {});\n',
  );
  const hasLevelFindings = async (waivers: object[]) => {
    place.change("katas/basics/range-set/kata.json", { levels: [level, level], waivers });
    const { stdout } = await runCli(place.pack, ["author", "verify", SLUG, "--quick", "--json"]);
    return JSON.parse(stdout).results[0].findings.some(({ check }: Finding) => check === "levels");
  };
  expect(await hasLevelFindings([])).toBe(true);
  expect(
    await hasLevelFindings([
      { check: "examples", reason: "Students write their own tests in this course." },
    ]),
  ).toBe(false);
});
