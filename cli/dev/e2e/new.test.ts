import { appendFileSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { awkwardFolder, runCli, type CliRun } from "./run-cli.ts";

const SLUG = "hit-counter";
let dir: string;
beforeEach(() => {
  dir = awkwardFolder();
});

function kata(...args: string[]): Promise<CliRun> {
  return runCli(dir, args, { KATA_ROOT: dir });
}

function written({ stdout }: CliRun): string[] {
  return [...stdout.matchAll(/^Wrote (.+)$/gm)].map(([, file = ""]) => file);
}

test("says that it wrote an example, and what to do next", async () => {
  const made = await kata("author", "new", SLUG, "--chapter", "analytics");
  expect(made).toMatchObject({ code: 0, stderr: "" });
  expect(written(made)).toHaveLength(11);
  expect(made.stdout).toContain("an example, not your kata yet: a quota per key.");
  expect(made.stdout).toContain(`kata author verify ${SLUG} --quick`);
  expect(made.stdout).toMatch(/For this kind of kata: +\S.*\/docs\/authoring\/specs\/objects\.md/);
});

test("verify finds the placeholders that are left in a kata and in its chapter", async () => {
  await kata("author", "new", SLUG, "--chapter", "analytics");
  appendFileSync(join(dir, "katas/analytics/README.md"), "\nTODO: the topic.\n");
  appendFileSync(join(dir, "solutions/analytics", SLUG, "NOTES.md"), "\nTODO: one.\nTODO: two.\n");
  // Deletes the solution to save time: verification runs no code of an incomplete kata.
  rmSync(join(dir, "solutions/analytics", SLUG, "solution.ts"));
  const { code, stdout } = await kata("author", "verify", SLUG, "--quick", "--json");
  expect(code).toBe(1);
  const { results } = JSON.parse(stdout) as { results: { findings: { check: string }[] }[] };
  expect(results[0]?.findings.filter(({ check }) => check === "placeholders")).toMatchObject([
    { check: "placeholders", message: "says TODO in 2 lines" },
    { check: "placeholders", message: "says TODO" },
  ]);
});

test.each([
  [[SLUG], "HitCounter"],
  [[SLUG, "--class", "Hits"], "Hits"],
  [["2pc"], "My2pc"],
  [["map"], "MyMap"],
  [["scheduler"], "Scheduler"],
  [["scheduler", "--kind", "async"], "MyScheduler"],
])("%j gets the class %s", async (args, name) => {
  await kata("author", "new", ...args, "--chapter", "basics");
  const stub = readFileSync(join(dir, "katas/basics", args[0]!, "stub.ts"), "utf8");
  expect(stub).toMatch(new RegExp(`^export class ${name}\\b`, "m"));
});

test.each(["codec", "calculator", "checker"])("a %s is functions, with no class", async (kind) => {
  const made = await kata(
    "author",
    "new",
    SLUG,
    "--chapter",
    "basics",
    "--kind",
    kind,
    "--class",
    "Hits",
  );
  expect(made.stdout).toContain("--class was not used");
  const read = (file: string) => readFileSync(join(dir, "katas/basics", SLUG, file), "utf8");
  expect(read("stub.ts")).toContain("export function encode");
  expect(JSON.parse(read("kata.json"))).toHaveProperty("kind", kind);
});

test("never writes over a kata, in whatever chapter", async () => {
  await kata("author", "new", SLUG, "--chapter", "analytics");
  const again = await kata("author", "new", SLUG, "--chapter", "elsewhere");
  expect(again).toMatchObject({ code: 2, stdout: "" });
  expect(again.stderr).toContain("The kata hit-counter already exists, in the chapter analytics.");
});

test.each([
  [["author", "new", "Hit_Counter", "--chapter", "x"], "must be kebab-case"],
  [["author", "new", SLUG], "For example: kata author new hit-counter --chapter"],
  [["author", "new", SLUG, "--chapter", "../x"], "in kebab-case"],
  [
    ["author", "new", SLUG, "--chapter", "x", "--difficulty", "9"],
    "--difficulty does not accept 9",
  ],
  [
    ["author", "new", SLUG, "--chapter", "x", "--minutes", "soon"],
    "--minutes does not accept soon",
  ],
  [["author", "new", SLUG, "--chapter", "x", "--plan", "9.9"], "week.day"],
  [["author", "new", SLUG, "--chapter", "x", "--kind", "poem"], "--kind does not accept poem"],
  [["author", "new", SLUG, "--chapter", "x", "--class", "hit counter"], "--class does not accept"],
  [["author", "new", SLUG, "--chapter", "x", "--class", "Map"], "the example uses that name"],
])("%j is refused: %s", async (args, why) => {
  const run = await kata(...args);
  expect(run).toMatchObject({ code: 2, stdout: "" });
  expect(run.stderr).toContain(why);
});

test("an installed package is no place for a kata", async () => {
  const root = join(dir, "node_modules", "kata");
  const run = await runCli(dir, ["author", "new", SLUG, "--chapter", "x"], { KATA_ROOT: root });
  expect(run.code).toBe(2);
  expect(run.stderr).toContain("kata pack new");
});

test.each([
  "new mine --chapter caching",
  "docs",
  "mistake lru-cache --rebase",
  "verify lru-cache --same-as HEAD",
])("outside the clone and any pack, author %s leaves kata's own files alone", async (line) => {
  const run = await runCli(dir, ["author", ...line.split(" ")]);
  expect(run.code).toBe(2);
  expect(run.stderr).toContain("would change kata's own files");
});
