import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { HAS_TERMINAL, LiveCli } from "./live-cli.ts";
import { MAIN } from "./run-cli.ts";
import { SOUND, TallyFolder } from "./tally-folder.ts";

test("kata watch grades at once and after a save; without a terminal it writes a log", async () => {
  const folder = TallyFolder.withoutBudgets();
  folder.attempt(SOUND.replace("this.count(word) + 1", "this.count(word) * 2 + 1"));
  const { PATH = "", HOME = "" } = process.env;
  const watch = spawn(process.execPath, [MAIN, "watch", "tally"], {
    cwd: folder.dir,
    env: { PATH, HOME, KATA_ROOT: folder.root },
    stdio: ["ignore", "pipe", "inherit"],
  });
  onTestFinished(() => void watch.kill());
  const reports: string[] = [];
  let printed = "";
  watch.stdout.setEncoding("utf8").on("data", (part: string) => {
    printed += part;
    if (!printed.includes("Watching attempts/tally/tally.ts")) return;
    reports.push(printed);
    printed = "";
    if (reports.length === 1) folder.attempt(SOUND);
    else watch.kill();
  });
  await once(watch, "close");
  const [failing, passing] = reports;
  expect(failing).toMatch(/✗ counts/);
  expect(passing).toMatch(/✓ properties passed/);
  expect(passing).not.toContain("quit");
});

test.runIf(HAS_TERMINAL)("each key does one thing, and special keys do nothing", async () => {
  const folder = TallyFolder.withoutBudgets();
  folder.attempt(SOUND.replace("this.count(word) + 1", "this.count(word) * 2 + 1"));
  const cli = new LiveCli(folder.dir, ["watch"], { KATA_ROOT: folder.root }, "terminal");
  onTestFinished(() => cli.stop());
  await cli.read(/Fix this first/);
  // Home, End, down, left, F1, F2, F4, Alt-Q.
  cli.type(["[H", "[F", "[B", "[D", "OP", "OQ", "OS", "q"].map((key) => `\u001B${key}`).join(""));
  for (const [keys, shown] of [
    ["?", /d +debug +run the failure/],
    [" h", /Hint for your last grade/],
    ["h", /Hint 1 of/],
    [" p", /Replay[^]*go back/],
    [" d", /Waiting for a debugger/],
    ["\u0003", /go back/],
    [" ", /Fix this first/],
  ] as const) {
    cli.type(keys);
    await cli.read(shown);
  }
  cli.type("q");
  expect(await cli.exitCode).toBe(0);
  expect(folder.history().filter((line) => line.includes('"hint"'))).toHaveLength(2);
  expect(cli.output).not.toContain("\u001B[3J");
});
