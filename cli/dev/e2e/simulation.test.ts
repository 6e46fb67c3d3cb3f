import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { GradeReport } from "../../../graders/model/grade-report.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const root = join(PACKAGE_ROOT, "graders/fixtures/root");
const env = { KATA_ROOT: root };
const own = (name: string): string => join(root, "solutions/toys/whisper", name);

test("a failure of a cluster is a story, a page and a token that tells it again", async () => {
  const cwd = awkwardFolder();
  const file = "emit-apart.ts";
  await runCli(cwd, ["author", "mistake", "whisper", "emit-apart", "--out", file], env);
  const words = ["grade", "whisper", "--file", file, "--no-budget"];
  const { code, stdout } = await runCli(cwd, [...words, "--json", "--html", "r.html"], env);
  expect(code).toBe(1);
  const report = GradeReport.parse(JSON.parse(stdout));
  const failed = report.properties.find(({ id }) => id === "heard-once");
  const { story } = failed?.failure ?? {};
  expect(story?.faults).toHaveLength(1);
  expect(story?.rows.at(-1)?.text).toBe("outputs heard(word a)");
  const page = readFileSync(join(cwd, "r.html"), "utf8");
  expect(page).toContain('<div class="story"');
  expect(page).toContain("sequenceDiagram");

  const trace = ["debug", "whisper", "--trace", "--file", file, "--replay", failed?.replay ?? ""];
  const again = await runCli(cwd, [...trace, "--json"], env);
  expect(again.code).toBe(0);
  expect(JSON.parse(again.stdout)).toMatchObject({ story });
  const text = await runCli(cwd, trace, env);
  expect(text.stdout).toContain("heard-once failed");
  for (const line of text.stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
  const fixed = await runCli(cwd, trace.with(4, own("solution.ts")), env);
  expect(fixed.stdout).toContain("This input passes now");
});

test("kata debug --trace shows the example, and says so when there is none", async () => {
  const cwd = awkwardFolder();
  const { code, stdout } = await runCli(cwd, ["debug", "whisper", "--trace"], env);
  expect(code).toBe(0);
  expect(stdout).toContain("n0 -> n2  tell(word a) is lost");
  const stub = join(root, "katas/toys/whisper/stub.ts");
  const unwritten = await runCli(cwd, ["debug", "whisper", "--trace", "--file", stub], env);
  expect(unwritten.stdout).toContain("unimplemented: createNode");
  const none = await runCli(cwd, ["debug", "tally", "--trace"], env);
  expect(none).toMatchObject({ code: 2, stdout: "" });
  expect(none.stderr).toMatch(
    /tally has no cluster to trace\.\nThese katas have one: .*gossip-broadcast/,
  );
});

test("a page is never written over what is not one", async () => {
  const cwd = awkwardFolder();
  writeFileSync(join(cwd, "mine.html"), "my own notes");
  const words = ["debug", "whisper", "--trace", "--html"];
  const refused = await runCli(cwd, [...words, "mine.html"], env);
  expect(refused.code).toBe(2);
  expect(readFileSync(join(cwd, "mine.html"), "utf8")).toBe("my own notes");
  for (const _ of [1, 2]) expect((await runCli(cwd, [...words, "run.html"], env)).code).toBe(0);
  expect(existsSync(join(cwd, "run.html"))).toBe(true);
});

test("a handler that never returns is stopped, and named with its argument", async () => {
  const cwd = awkwardFolder();
  // A copy of the toy katas with a shorter time limit for the property.
  const toys = awkwardFolder();
  cpSync(root, toys, { recursive: true });
  const spec = join(toys, "spec/toys/whisper/whisper.spec.ts");
  writeFileSync(spec, readFileSync(spec, "utf8").replace("points: 60,", "$& limitMs: 500,"));
  const handlers = "{ onRequest() { for (;;); } }";
  const file = join(cwd, "loops.ts");
  writeFileSync(file, `export function createNode() { return ${handlers}; }\n`);
  const words = ["grade", "whisper", "--file", file, "--only", "spreads", "--json"];
  const { code, stdout } = await runCli(cwd, words, { KATA_ROOT: toys });
  expect(code).toBe(1);
  const { properties, reason } = GradeReport.parse(JSON.parse(stdout));
  expect(reason).toBe("timed-out");
  const { failure } = properties.find(({ id }) => id === "spreads") ?? {};
  expect(failure?.what).toMatch(
    /^n\d\.onRequest\("c\d\.\d", \{"type":"whisper","word":"[abc]"\}\), which did not return/,
  );
});
