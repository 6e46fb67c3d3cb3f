import { spawn, spawnSync } from "node:child_process";
import {
  appendFileSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { MAIN, awkwardFolder, runCli } from "./run-cli.ts";

/** Whether util-linux's `script` can provide a pseudo-terminal. Without it, these tests are reported as skipped. */
const HAS_TERMINAL =
  process.platform === "linux" && spawnSync("script", ["--version"]).status === 0;

interface Typed {
  /** What the terminal shows so far. */
  screen(): string;
  type(line: string): void;
  /** Kills the interview's process, as a power cut would. */
  kill(): void;
  readonly ended: Promise<void>;
}

function interview(cwd: string, ...args: string[]): Typed {
  const command = ["exec", process.execPath, MAIN, "mock", ...args].map(quote).join(" ");
  const terminal = spawn("script", ["-qfec", command, "/dev/null"], { cwd });
  let screen = "";
  terminal.stdout.on("data", (chunk: Buffer) => (screen += chunk.toString()));
  const children = `/proc/${terminal.pid}/task/${terminal.pid}/children`;
  return {
    screen: () => screen,
    type: (line) => terminal.stdin.write(`${line}\r`),
    kill: () =>
      process.kill(Number(readFileSync(children, "utf8").trim().split(" ")[0]), "SIGKILL"),
    ended: new Promise((resolve) => terminal.on("close", () => resolve())),
  };
}

/** Starts a senior interview, and waits for its first section. */
async function begin(cwd: string, problem: string, ...args: string[]) {
  const session = interview(cwd, "--task", problem, "--level", "senior", ...args);
  await until(() => session.screen().includes("1 of 8: Requirements"));
  return { session, folder: `mocks/${readdirSync(join(cwd, "mocks"))[0]}` };
}

/** Ends an interview, and declines to rate its answers. */
async function finish(session: Typed): Promise<void> {
  session.type("/done");
  await until(() => session.screen().includes("Compare your"));
  session.type("q");
  await session.ended;
}

function quote(word: string): string {
  return word === "exec" ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/** Waits for a condition. The timeout is only there to end a hang. */
async function until(holds: () => boolean): Promise<void> {
  await expect.poll(holds, { interval: 20, timeout: 60_000 }).toBe(true);
}

function textOf(file: string): string {
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}

test.skipIf(!HAS_TERMINAL)("a session survives kill -9 and ends with a report", async () => {
  const dir = awkwardFolder();
  const { session: first, folder } = await begin(
    dir,
    "twitter",
    "--seed",
    "7",
    "--set",
    "dau=100M",
  );
  const log = join(dir, folder, "session.jsonl");
  first.type("note: feeds for 100M a day");
  first.type("next");
  first.type("/twist");
  await until(() => textOf(log).includes('"kind":"twist"'));
  first.kill();
  await first.ended;
  expect(existsSync(join(dir, folder, "report.md"))).toBe(false);
  expect(textOf(join(dir, folder, "worksheet-at-twist.md"))).toContain('set: { dau: "100M" }');

  const second = interview(dir, "--resume", folder);
  await until(() => second.screen().includes("Resuming at"));
  expect(second.screen()).toContain("2 of 8: Estimates");
  second.type("t: pushing costs 200 writes");
  await finish(second);
  const report = textOf(join(dir, folder, "report.md"));
  expect(report).toContain("feeds for 100M a day");
  expect(report).toContain("(tradeOffs) pushing costs 200 writes");
  expect(report).toContain("seniority senior, role solo, seed 7, with dau=100M");
  expect(
    textOf(log)
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { kind: string })
      .map(({ kind }) => kind),
  ).toEqual("started note remark section probe snapshot twist probe note remark done".split(" "));
});

test.skipIf(!HAS_TERMINAL)("a twist that a crash cut short keeps no stale worksheet", async () => {
  const dir = awkwardFolder();
  const { session: first, folder } = await begin(dir, "twitter", "--seed", "7");
  const log = join(dir, folder, "session.jsonl");
  const twist = async (session: Typed) => {
    await until(() => session.screen().includes("1 of 8: Requirements"));
    session.type("/twist");
    await until(() => textOf(log).includes('"kind":"twist"'));
    session.kill();
    await session.ended;
  };
  await twist(first);
  // Simulates a crash after saving the worksheet, and before logging the changed requirement.
  writeFileSync(log, textOf(log).replace(/.*"kind":"twist"[^]*/, ""));
  appendFileSync(join(dir, folder, "worksheet.md"), "\nWritten after the crash.\n");
  await twist(interview(dir, "--resume", folder));
  expect(textOf(join(dir, folder, "worksheet-at-twist.md"))).toContain("Written after the crash.");
});

test.skipIf(!HAS_TERMINAL)("Ctrl-D stops it, and says how to go on", async () => {
  const { session, folder } = await begin(awkwardFolder(), "uber");
  session.type("\u0004");
  await session.ended;
  expect(session.screen()).toContain("nothing is lost");
  expect(session.screen()).toContain(`kata mock --resume ${folder}`);
});

test.skipIf(!HAS_TERMINAL)("the command in its report grades by the twist's figures", async () => {
  const dir = awkwardFolder();
  // This seed's changed requirement sets `pingInterval` to "10 s", which needs quotes.
  const { session, folder } = await begin(dir, "uber", "--seed", "6");
  const answers = await runCli(dir, ["worksheet", "uber", "--for", "answers", "--out", "-"]);
  writeFileSync(join(dir, folder, "worksheet.md"), answers.stdout);
  session.type("twist");
  await finish(session);
  const args = ["worksheet", "grade", `${folder}/worksheet.md`, "--set", "pingInterval=10 s"];
  const graded = await runCli(dir, args);
  const points = (text: string) => /Estimates +([\d.]+)\/20/.exec(text)?.[1];
  const report = join(dir, folder, "report.md");
  expect(textOf(report)).toContain("kata worksheet grade worksheet.md --set 'pingInterval=10 s'");
  expect(Number(points(graded.stdout))).toBeLessThan(20);

  appendFileSync(report, "Peer: 3");
  await interview(dir, "--resume", folder).ended;
  expect(textOf(report)).toMatch(/Peer: 3$/);
});

test.skipIf(!HAS_TERMINAL)(
  "a session of the first release resumes, with today's questions",
  async () => {
    const dir = awkwardFolder();
    const stored = "cli/dev/e2e/released/0.1.0/practice/interviews/twitter-20261218-2234";
    cpSync(join(PACKAGE_ROOT, stored), join(dir, "old"), { recursive: true });
    const session = interview(dir, "--resume", "old");
    await until(() => session.screen().includes("Resuming at"));
    for (let asked = 0; asked < 9; asked += 1) session.type("ask");
    session.type("/done");
    await session.ended;
    const report = textOf(join(dir, "old/report.md"));
    expect(report).toContain("How late can a tweet reach");
    expect(report).toContain("seniority senior, role solo, seed 7");
  },
);

test("the interviewer's script lists the answers to clarifying questions", async () => {
  const args = ["worksheet", "twitter", "--for", "interviewer", "--set", "dau=1M", "--out", "-"];
  const { stdout } = await runCli(awkwardFolder(), args);
  expect(stdout).toContain("| Are there private accounts? | Every account is public");
  expect(stdout).toContain("| Daily active users | 1M |");
  expect(stdout).toContain("- In scope: Search tweets.");
});

test("without a terminal it prints the schedule and writes nothing", async () => {
  const dir = awkwardFolder();
  const run = await runCli(dir, [
    "mock",
    "--task",
    "twitter",
    "--role",
    "interviewer",
    "--level",
    "senior",
    "--minutes",
    "35",
  ]);
  expect(run.code).toBe(0);
  expect(run.stdout).toContain("33:00   2 min  Wrap-up");
  expect(run.stderr).toContain("needs a terminal");
  const plan = await runCli(dir, ["mock", "--task", "twitter", "--level", "senior", "--plan"]);
  expect(plan.stdout).toContain("After the challenges, a requirement changes.");
  expect(plan.stderr).toBe("");
  expect(existsSync(join(dir, "interviews"))).toBe(false);
});

test.each([
  [["--task", "twiter"], "Did you mean twitter?"],
  [["--task", "twitter", "--minutes", "40"], "35, 45, 60"],
  [["--task", "twitter", "--level", "guru"], "mid, senior, staff"],
  [["--task", "twitter", "--role", "boss"], "solo, interviewer, pair"],
  [["--task", "twitter", "--set", "dua=1"], "dua"],
  [["--resume", "nowhere"], "it does not exist"],
])("a usage error: %j", async (args, said) => {
  const run = await runCli(awkwardFolder(), ["mock", "--plan", ...args]);
  expect(run).toMatchObject({ code: 2, stdout: "" });
  expect(run.stderr).toContain(said);
});
