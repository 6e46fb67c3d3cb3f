import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { RACING_CONDITION, withRace } from "../demo/racing-sheet.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { openApp } from "./opened-app.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { Tutorial } from "./tutorial.ts";
import { expectText, WhiteboardPage } from "./whiteboard-page.ts";

const README = join(PACKAGE_ROOT, "README.md");

/** The parts of a command's output that the README quotes. */
function quotedOutput(command: string): string[] {
  const [, after] = readFileSync(README, "utf8").split(`$ kata ${command}\n`);
  return after!.split("```")[0]!.split("…\n").filter(Boolean);
}

test("the demo shows both halves, with the grade that the README quotes", () => {
  const demo = join(PACKAGE_ROOT, "dist/cli/dev/demo/run-demo.js");
  const env = { ...process.env, NO_COLOR: "1", npm_command: "run" };
  const { stdout, status } = spawnSync(process.execPath, [demo], { env, encoding: "utf8" });
  // A busy machine does not measure the budgets, so only the properties are certain.
  expect(stdout).toMatch(
    /Score 0\/100[^]*properties 70\/70[^]*Ben overwrote Ana[^]*0 rows changed[^]*passes: 100/,
  );
  for (const part of quotedOutput("grade")) expect(stdout).toContain(part);
  expect(status, stdout).toBe(0);
}, 240_000);

test.for(["start bloom-filter", "worksheet twitter"])(
  "the README quotes kata %s",
  async (command) => {
    const { stdout } = await runCli(awkwardFolder(), command.split(" "));
    for (const part of quotedOutput(command)) expect(stdout).toContain(part);
  },
);

test("the board does what the README's pictures say", IN_BROWSER, async ({ newPage }) => {
  const folder = awkwardFolder();
  const sheet = join(folder, "worksheets/ticket-booking.md");
  await runCli(folder, ["worksheet", "ticket-booking", "--for", "answers", "--out", sheet]);
  writeFileSync(sheet, withRace(readFileSync(sheet, "utf8")));
  // A small window keeps the text legible in the narrow column of a README.
  const page = await newPage({ viewport: { width: 1440, height: 900 }, deviceScaleFactor: 1.5 });
  await (await openApp(folder)).visit(page, "/designs/ticket-booking");
  const board = new WhiteboardPage(page);
  await board.stage("Review").click();
  const readme = new Tutorial(README);
  await expectText(board.tray()).toContain("Ben overwrote Ana");
  const failed = await readme.picture(page);
  await expectText(board.openChallenge()).toContain(failed.split('"')[1]);

  await board.button("Edit the statement").click();
  const step = board.field("Step");
  const condition = readme.value("Change that condition to {}");
  await step.fill((await step.inputValue()).replace(RACING_CONDITION, condition));
  await step.press("Enter");
  await board.button("Run it").click();
  await expectText(board.openChallenge()).toContain("Passed");
  const passed = await readme.picture(page);
  await expectText(board.tray()).toContain(passed.split('"')[1]);
});
