import { execFileSync, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { join, relative } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { resolvePacks } from "../../../graders/records/packs/resolve-packs.ts";
import { readPack } from "../../../graders/katas/catalog/packs/read-pack.ts";
import { createContext } from "../../context.ts";
import type { FrontEnd } from "../../workspace/front-end.ts";
import { specHash } from "../../../graders/katas/catalog/hash/spec-hash.ts";
import { readPackContents } from "../../workspace/packs/contents/pack-contents.ts";
import { proveForUse } from "../../workspace/packs/prove-for-use.ts";
import { testWorkspace } from "./test-workspace.ts";
import { parse } from "yaml";
import { filesUnder } from "../../../graders/files/files-under.ts";
import { GradeReport } from "../../../graders/model/grade-report.ts";
import { EXAMPLE, PackFolder, SOUND } from "./pack-folder.ts";
import { canRunAsNobody, MAIN, runCli } from "./run-cli.ts";
import { cleanVerification, skipProof } from "./skip-proof.ts";
import { pathWithStandInNpm } from "./stand-in-npm.ts";

const SLUG = "acme/high-water-mark";
const PROVING = "before its first use";
const BUILT = "../acme/acme-for-students";
const ATTEMPT = `attempts/${SLUG}/high-water-mark.ts`;
/** Correct, but every call copies the last 500 offsets. */
const SLOW = SOUND.replace("#highest = 0;", "#highest = 0;\n  #seen: number[] = [];").replace(
  "    if (offset <= this",
  "    this.#seen = [...this.#seen.slice(-500), offset];\n$&",
);

let place: PackFolder;
let env: Record<string, string>;
const student = (...args: string[]) => place.kata(args, env);
const coach = (...args: string[]) => runCli(place.pack, args, env);
const write = (path: string, text: string) => {
  fs.mkdirSync(join(place.workspace, path, ".."), { recursive: true });
  fs.writeFileSync(join(place.workspace, path), text);
};
const namesIn = (dir: string) => filesUnder(dir).map((file) => relative(dir, file));

beforeAll(async () => {
  place = await PackFolder.create("acme");
  env = { XDG_STATE_HOME: join(place.workspace, "../state-home") };
  place.write("mine.ts", SOUND);
  // Sets the limit far from both attempts' ratios, so that noise in the estimate cannot decide a verdict.
  place.edit(`spec/${EXAMPLE}/high-water-mark.bench.ts`, "maxRatio: 5", "maxRatio: 20");
});

test("an author's --file is graded at once, but not past the static check", async () => {
  const trial = ["--pack", ".", "grade", SLUG, "--file", "mine.ts", "--no-budget"];
  expect(await coach(...trial)).toMatchObject({ code: 0, stderr: "" });
  const spec = `spec/${EXAMPLE}/high-water-mark.spec.ts`;
  const before = place.read(spec);
  place.write(spec, `import "node:fs";\n${before}`);
  expect(await coach(...trial)).toMatchObject({ code: 4, stdout: "" });
  // Used from outside its folder, the pack counts as somebody else's.
  const stranger = await student("--pack", "../acme", "grade", SLUG, "--file", "../acme/mine.ts");
  expect(stranger.stderr).toMatch(/before its first use[^]*tell the author/);
  const own = await coach("pack", "build", "--for", "students");
  expect(own).toMatchObject({ code: 4, stderr: expect.not.stringContaining("tell the author") });
  place.write(spec, before);
});

describe("a pack for students", () => {
  let fingerprint = "";
  beforeAll(async () => {
    const reason = "It says this.#highest, as only the reference does.";
    place.change(`katas/${EXAMPLE}/kata.json`, {
      equivalentMutants: [{ id: "1", change: "", reason }],
    });
    place.write(`spec/${EXAMPLE}/NOTES.md`, "The reference keeps this.#highest.");
    for (const name of [".DS_Store", "desktop.ini"]) place.write(`katas/${EXAMPLE}/${name}`, "");
    skipProof(place.pack, place.pack);
    const { stdout, stderr } = await coach("pack", "build", "--for", "students");
    fingerprint = /--fingerprint (\S+)/.exec(stdout)?.[1] ?? stderr;
    expect(stderr).toMatch(/Warning: left out spec.*NOTES.md/);
    for (const name of ["._a.ts", "Thumbs.db"])
      place.write(`acme-for-students/spec/${EXAMPLE}/${name}`, "");
  });

  test("has statement, examples, spec and proof, and nothing of the solutions", () => {
    expect(fingerprint).toMatch(/^([0-9a-f]{4}-){5}[0-9a-f]{4}$/);
    const dir = join(place.workspace, BUILT);
    expect(namesIn(dir).map((name) => name.replace(`/${EXAMPLE}`, ""))).toEqual([
      ".gitattributes",
      "LICENSE",
      "README.md",
      "katas/RULES.md",
      "katas/basics/README.md",
      "katas/basics/cards.yaml",
      "katas/README.md",
      "katas/examples.test.ts",
      "katas/kata.json",
      "katas/stub.ts",
      "package.json",
      "proof.json",
      "spec/high-water-mark.bench.ts",
      "spec/high-water-mark.spec.ts",
    ]);
    expect(place.read(`solutions/${EXAMPLE}/solution.ts`)).toContain("#highest");
    for (const file of filesUnder(dir))
      expect(fs.readFileSync(file, "utf8")).not.toContain("#highest");
  });

  test("is used once its fingerprint is accepted, without a proof on this machine", async () => {
    expect(await student("pack", "add", BUILT)).toMatchObject({ code: 0 });
    expect(await student("start", SLUG)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--fingerprint"),
    });
    const where = { cwd: place.workspace, stderr: process.stderr };
    const { katas } = testWorkspace(where.cwd, { packs: resolvePacks(where, []) });
    await expect(katas.start({ slug: SLUG, again: false })).rejects.toMatchObject({
      hint: expect.stringContaining("--fingerprint"),
    });
    for (const run of [katas.giveUp, katas.review])
      await expect(run({ slug: SLUG })).rejects.toMatchObject({ code: "no-solutions" });
    expect(await student("pack", "add", BUILT, "--fingerprint", "0000")).toMatchObject({ code: 4 });
    expect(await student("pack", "add", BUILT, "--fingerprint", fingerprint)).toMatchObject({
      code: 0,
    });
    expect(await student("start", SLUG)).toMatchObject({ code: 0, stderr: "" });
    for (const command of [
      "review --solution",
      "review",
      "practice hunt",
      "practice repair",
      "author verify",
    ])
      expect((await student(...command.split(" "), SLUG)).stderr).toContain(
        "was built for students",
      );
  });

  test("tells a slow attempt from a sound one, and calls that an estimate", async () => {
    write(ATTEMPT, SOUND);
    const sound = await student("grade", SLUG);
    expect(sound.stdout).toMatch(/budgets are estimates[^]*Solved, 100\/100/);
    expect(sound.stdout).not.toContain("kata review");
    write(ATTEMPT, SLOW);
    const slow = GradeReport.parse(JSON.parse((await student("grade", SLUG, "--json")).stdout));
    expect(slow).toMatchObject({
      advisory: true,
      reason: "over-budget",
      score: { properties: 70 },
    });
    // After removing the stray file, as the build's warning advises, the student's and the author's hashes agree.
    fs.rmSync(join(place.pack, `spec/${EXAMPLE}/NOTES.md`));
    const [original] = readPackContents(readPack(place.pack, place.pack)).katas;
    expect(slow.specHash).toBe(specHash(original!));
  });

  test.each([
    [`spec/${EXAMPLE}/high-water-mark.spec.ts`, 4],
    ["proof.json", 2],
  ])("is refused when its %s has changed", async (file, code) => {
    const before = place.read(`acme-for-students/${file}`);
    place.write(`acme-for-students/${file}`, `${before}\n`);
    expect(await student("grade", SLUG)).toMatchObject({ code, stdout: "" });
    place.write(`acme-for-students/${file}`, before);
  });

  test("is never built over something else", async () => {
    const run = await coach("pack", "build", "--for", "students", "--out", ".");
    expect(run).toMatchObject({ code: 2, stderr: expect.stringContaining("holds something else") });
  });
});

test("a timing that fails on this machine does not refuse a pack", async () => {
  const { pack } = await PackFolder.untimed("tight");
  const slug = "tight/high-water-mark";
  const tooSlow = {
    check: "budget-fits",
    file: "",
    line: 1,
    message: "",
    fix: "",
    timing: "clear",
  };
  const result = { ...cleanVerification(slug), findings: [tooSlow] };
  const frontEnd = { verify: async () => [{ result, isCached: false }] } as unknown as FrontEnd;
  const packs = resolvePacks({ cwd: pack, stderr: process.stderr }, [pack]);
  const ctx = { ...createContext(process), cwd: pack, packs };
  await proveForUse(ctx, frontEnd, slug, readPack(pack, pack), {
    needsPython: true,
    isForOthers: true,
  });
  const { code, stderr } = await runCli(pack, ["pack", "build", "--for", "students"]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringContaining("not confirmed") });
});

describe.skipIf(process.platform !== "linux")("autograders", () => {
  beforeAll(async () => {
    place = await PackFolder.untimed("acme");
    skipProof(place.pack, place.pack);
  });

  const setUp = async (platform: string) => {
    const dir = join(place.workspace, platform);
    const args = ["--pack", ".", "class", "setup", platform, "--katas", "acme", "--out", dir];
    const run = await runCli(place.pack, args, { ...env, PATH: pathWithStandInNpm() });
    expect(run).toMatchObject({ code: 0, stderr: expect.not.stringContaining(PROVING) });
    return dir;
  };

  test("a student's workflow has no solutions, and its step prints the report", async () => {
    const dir = await setUp("student-repo");
    expect(namesIn(dir)).toContain(".kata-course/kata.tgz");
    expect(namesIn(dir).join()).not.toContain("solution");
    const workflow = parse(fs.readFileSync(join(dir, ".github/workflows/kata.yml"), "utf8"));
    const { run } = workflow.jobs.grade.steps.at(-1);
    write(`student-repo/${ATTEMPT}`, SOUND.replace("<=", "<"));
    const kata = 'kata() { "$NODE" "$MAIN" "$@" --without-bubblewrap; }';
    const runner = { RUNNER_TEMP: place.workspace, NODE: process.execPath, MAIN };
    const step = spawnSync("bash", ["-ec", `${kata}\n${run}`], {
      cwd: dir,
      env: { ...process.env, ...runner },
      encoding: "utf8",
    });
    expect(step).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/ {2}failed\n[^]*1 student/),
    });
  });

  test("setting one up again with another version of kata warns that the rules may differ", async () => {
    const script = join(place.workspace, "designs/run_autograder");
    const setUpDesigns = async () => {
      const args = [
        "class",
        "setup",
        "gradescope",
        "--designs",
        "url-shortener",
        "--out",
        "designs",
      ];
      const run = await place.kata(args, { ...env, PATH: pathWithStandInNpm() });
      expect(run).toMatchObject({ code: 0 });
      return run.stderr.replaceAll(/\s+/g, " ");
    };
    const setVersion = (text: string) =>
      fs.writeFileSync(script, fs.readFileSync(script, "utf8").replace(/ kata-version: \S+/, text));
    expect((await setUpDesigns()) + (await setUpDesigns())).not.toContain("Warning");
    setVersion(" kata-version: 0.0.1");
    expect(await setUpDesigns()).toMatch(/Warning: .* had kata 0\.0\.1.* do not hand it out/);
    setVersion("");
    expect(await setUpDesigns()).toContain("had kata 0.8.0 or earlier");
  });

  test("Gradescope's has scripts that can be run, and the full pack", async () => {
    const dir = await setUp("gradescope");
    const zip = fs.readFileSync(join(dir, "autograder.zip"), "latin1");
    for (const script of ["setup.sh", "run_autograder"]) {
      execFileSync("bash", ["-n", join(dir, script)]);
      fs.accessSync(join(dir, script), fs.constants.X_OK);
      // In the zip's central directory, an entry's Unix mode is 6 bytes before its name.
      const mode = Buffer.from(zip, "latin1").readUInt16LE(zip.lastIndexOf(script) - 6);
      expect(mode).toBe(0o100755);
    }
    expect(zip).toContain("kata-course/kata.tgz");
    expect(zip).toContain(`kata-course/packs/acme/solutions/${EXAMPLE}/solution.ts`);
  });

  test.skipIf(process.getuid?.() !== 0 || !canRunAsNobody())(
    "without bubblewrap, attempts run as a user of their own",
    async () => {
      const options = ["--katas", SLUG, "--no-verify", "--student", "ann", "--out", "graded"];
      const container = {
        ...env,
        KATA_PROTECTIONS: "no-eval,prlimit,setpriv",
        KATA_WORKER_UID: "65534",
      };
      const grade = () =>
        place.kata(["--pack", "../acme", "class", "grade", "ann", ...options], container);
      write(
        "ann/high-water-mark.ts",
        `// @ts-nocheck\nconsole.log("uid", process.getuid());\n${SOUND}`,
      );
      expect((await grade()).stderr).toMatch(/that user can read .*solution\.ts/);
      fs.chmodSync(join(place.pack, "solutions"), 0o700);
      expect(await grade()).toMatchObject({ code: 0 });
      const report = fs.readFileSync(
        join(place.workspace, `graded/reports/ann/${SLUG}.json`),
        "utf8",
      );
      expect(JSON.parse(report)).toMatchObject({ verdict: "passed", output: "uid 65534\n" });
      fs.chmodSync(join(place.workspace, "graded"), 0o777);
      expect((await grade()).stderr).toContain("that user can write to");
    },
  );
});
