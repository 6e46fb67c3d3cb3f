import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { GradeReport } from "../../../graders/model/grade-report.ts";
import { LiveCli } from "./live-cli.ts";
import { awkwardFolder } from "./run-cli.ts";
import { SOUND, soundButInAdd, TallyFolder } from "./tally-folder.ts";

// Removing the types shifts every line, so the breakpoint is found only through a source map.
const WRONG = `type A = 1;\n\ntype B = 2;\n${soundButInAdd(`console.log("adding", JSON.stringify(word)); // break
if (this.count(word) === 2) return 0;`)}`;

/** Runs `kata debug` with a breakpoint at the line marked `// break`. */
async function debug({ dir, root }: TallyFolder, file: string, args: string[], expression: string) {
  // In a home where vitest has never run, it wants to save a token.
  const env = { KATA_ROOT: root, HOME: awkwardFolder() };
  const cli = new LiveCli(dir, ["debug", ...args], env, "pipes");
  const url = await cli.read(/ws:\/\/127\.0\.0\.1:\d+\/[\w-]{36}/);
  const line = readFileSync(file, "utf8").split("// break")[0]!.split("\n").length;
  const client = [
    join(import.meta.dirname, "inspect.mjs"),
    url,
    basename(file),
    `${line}`,
    expression,
  ];
  const { stdout } = await promisify(execFile)(process.execPath, client);
  return { stops: stdout.trim().split("\n"), code: await cli.exitCode, output: cli.output };
}

test("a breakpoint in the attempt sees the counterexample, and a report prints only its output", async () => {
  const folder = TallyFolder.withoutBudgets();
  const file = join(folder.attempt(WRONG), "tally.ts");
  const { report } = await folder.report();
  const { failure, replay } = report.properties.find(({ id }) => id === "counts")!;
  const { stops, code, output } = await debug(folder, file, ["--replay", replay!], "word");
  const word = stops[1]!;
  expect(stops).toEqual(["paused", word, word, word]);
  expect(failure?.input?.split(word)).toHaveLength(4);
  expect(code).toBe(1);
  expect(output).toMatch(/node inspect 127\.0\.0\.1:\d+/);

  expect(failure?.printed).toBe(`adding ${word}\n`.repeat(3));
  const { stdout } = await folder.kata(["grade", "--only", "counts"]);
  expect(stdout.match(/adding/g)).toHaveLength(3);
  expect(stdout).toContain(`--replay ${replay}\n  Debug      kata debug tally\n`);

  folder.attempt(SOUND);
  const fixed = await folder.kata(["grade", "--replay", replay!]);
  expect(fixed.stdout).toContain("This input passes now");
  expect(fixed.stdout).not.toContain("/100");
  expect((await folder.kata(["debug"])).stderr).toContain("no failing input");
});

test("--test runs one test of one's own", async () => {
  const folder = TallyFolder.withoutBudgets();
  const dir = folder.attempt(WRONG);
  writeFileSync(
    join(dir, "mine.test.ts"),
    `import { test } from "vitest"; import { Tally } from "./tally.ts";
    test.each(["x", "y"])("add(%s)", (word) => void new Tally().add(word));`,
  );
  const run = await debug(folder, join(dir, "tally.ts"), ["--test", "add(y)"], "word");
  expect(run).toMatchObject({ stops: ["paused", '"y"'], code: 0 });
});

test("a cluster runs its shrunk scenario once, and pauses before each event", async () => {
  const folder = TallyFolder.withoutBudgets();
  const file = join(folder.dir, "apart.ts");
  await folder.kata(["author", "mistake", "whisper", "emit-apart", "--out", file]);
  writeFileSync(
    file,
    readFileSync(file, "utf8").replace(
      /function createNode[^]*?\{\n/,
      '$&console.log(`"${ctx.id}"`); // break\n',
    ),
  );
  const args = ["whisper", "--file", file];
  const { properties } = GradeReport.parse(
    JSON.parse((await folder.kata(["grade", ...args, "--json"])).stdout),
  );
  const { printed, story, scenario } = properties.find(({ failure }) => failure)!.failure!;
  const boots = printed!.trim().split("\n");
  expect(boots).toHaveLength(
    JSON.parse(scenario!).nodes + story!.rows.filter(({ kind }) => kind === "crash").length,
  );

  const { stops, output, code } = await debug(folder, file, args, "ctx.id");
  expect(stops.filter((stop) => stop !== "paused")).toEqual(boots);
  expect(stops.length - boots.length).toBe(1 + output.match(/^n\d\W.*\(/gm)!.length);
  expect(code).toBe(1);
});
