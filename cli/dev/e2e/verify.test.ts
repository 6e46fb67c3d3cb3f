import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { copyOfUntimedToys } from "./untimed-toys.ts";

const env = { KATA_ROOT: copyOfUntimedToys() };

interface Result {
  readonly kata: string;
  readonly findings: readonly {
    check: string;
    file: string;
    line: number;
    message: string;
    fix: string;
  }[];
  readonly waived: readonly { reason: string }[];
  readonly matrix: Readonly<
    Record<string, readonly { killer: string; seeds?: { broken: number; of: number } }[]>
  >;
}

function killers({ matrix }: Result, wrong: string): string[] {
  return (matrix[wrong] ?? []).map(({ killer }) => killer);
}

async function verify(...args: string[]) {
  const run = await runCli(awkwardFolder(), ["author", "verify", ...args, "--json"], env);
  const { results } = JSON.parse(run.stdout) as { results: Result[] };
  return { ...run, results, result: results[0]! };
}

test("a sound kata is proved once, with the matrix, a page and JUnit: each wrong answer dies by what it names", async () => {
  const dir = awkwardFolder();
  const args = ["author", "verify", "tally", "--html", "m.html", "--junit", "out/j.xml"];
  const first = await runCli(dir, args, env);
  expect(first.code).toBe(0);
  expect(first.stdout).toMatch(/^ {2}counts-twice +1 10\/10 +· +·$/m);
  expect(first.stdout).not.toContain("Only the named killers");
  expect(first.stderr).toBe("Wrote m.html\nWrote out/j.xml\n");
  const again = await runCli(dir, args, env);
  expect(again.stdout).toContain("verified before");
  const page = readFileSync(join(dir, "m.html"), "utf8");
  expect(page).toContain("counts-twice, caught by counts");
  expect(page).not.toMatch(/https?:\/\/|<script/);
  const xml = readFileSync(join(dir, "out/j.xml"), "utf8");
  expect(xml).toContain('<testsuite name="tally" tests="4" failures="0" errors="0" skipped="3"');

  const { code, result } = await verify("tally");
  expect(result.findings).toEqual([]);
  expect(code).toBe(0);
  expect(killers(result, "wrong/no-validation")).toEqual(["no-empty-word"]);
  expect(result.matrix["wrong/one-word"]).toContainEqual(
    expect.objectContaining({ killer: "words-are-apart", seeds: { broken: 10, of: 10 } }),
  );
  expect(result.waived.map(({ reason }) => reason)).toHaveLength(3);
});

test("a toothless kata is told everything that is wrong with it, and where", async () => {
  const { code, result } = await verify("toothless");
  expect(code).toBe(1);
  const found = result.findings.map(
    ({ check, file, message }) => `${check} ${file.split("/").at(-1)} ${message}`,
  );
  expect(found).toEqual([
    "built-ins all-share.ts wrong/all-share changes Object.prototype.b: a grade treats that as tampering, and checks no property",
    "stub-fails stub.ts the stub passes always-true",
    "points toothless.spec.ts the points sum to 90",
    "rules-covered toothless.spec.ts always-true cites rule 9, which does not exist",
    "rules-covered README.md rule 3 is cited by no property and no budget",
    "wrongs-killed no-validation.ts wrong/no-validation survives always-true: nothing catches it",
    "wrongs-killed no-validation.ts wrong/no-validation survives budget:never-declared: nothing catches it",
    "unused-properties toothless.spec.ts always-true catches no wrong answer that names it",
    "waivers kata.json the waiver of points (never-there) matches no finding",
  ]);
  for (const { line, fix } of result.findings) {
    expect(line).toBeGreaterThan(0);
    expect(fix).not.toBe("");
  }
  // After a wrong answer that changes shared state, the remaining answers run in a fresh process.
  expect(killers(result, "wrong/all-share")).toEqual(["counts"]);
  expect(result.matrix["wrong/first-letter"]).toContainEqual(
    expect.objectContaining({ killer: "words-are-apart", seeds: { broken: 10, of: 10 } }),
  );
});

test("a wrong answer that never comes back is caught by the property it hangs in, and stderr tells of each kata", async () => {
  const { code, results, stderr } = await verify("tally", "hanging", "--quick");
  expect(results).toMatchObject([
    { kata: "tally", findings: [] },
    { kata: "hanging", findings: [] },
  ]);
  expect(code).toBe(0);
  expect(killers(results[1]!, "wrong/loops")).toEqual(["counts"]);
  expect(stderr).toMatch(/^\S+ tally {2}/m);
  expect(stderr).toMatch(/^\S+ hanging {2}/m);
});

test("nothing to verify is a usage error", async () => {
  const run = await runCli(awkwardFolder(), ["author", "verify"], env);
  expect(run).toMatchObject({ code: 2, stdout: "" });
  expect(run.stderr).toContain("--all");
});

test("--html with several katas says what to do", async () => {
  const run = await runCli(awkwardFolder(), ["author", "verify", "--all", "--html", "m.html"], env);
  expect(run).toMatchObject({ code: 2, stdout: "" });
  expect(run.stderr).toContain("a page shows one kata: name it");
});
