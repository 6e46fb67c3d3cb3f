import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../graders/files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../graders/files/scratch-folder.ts";
import { loadKata } from "../../graders/katas/catalog/catalog.ts";
import { BUILT } from "../../graders/katas/catalog/paths.ts";
import { findKata } from "../../graders/katas/catalog/read-index.ts";
import { mistakeAsModule } from "../../graders/katas/mistakes/convert-mistake.ts";
import { EXIT } from "../../graders/model/exit-code.ts";
import { wantsColor } from "../context.ts";
import { createStyle } from "../ui/text/style.ts";

/*
 * `npm run demo`: starts and grades a real kata in a temporary folder, with the commands that a
 * candidate types. It checks the exit codes, so the demo fails when kata does.
 */
const SLUG = "bloom-filter";
const color = wantsColor(process.env, process.stdout.isTTY === true);
const style = createStyle(color);

const { paths } = await findKata({ root: PACKAGE_ROOT }, SLUG);
const dir = makeScratchFolder("demo");
const attempt = join(dir, "attempts", SLUG, `${SLUG}.ts`);
let asExpected = true;

function say(text: string): void {
  process.stdout.write(`\n${style.cyan(style.bold(`# ${text}`))}\n`);
}

function kata(expected: number, ...args: string[]): void {
  process.stdout.write(`${style.dim("$")} npx kata ${args.join(" ")}\n`);
  const env = { ...process.env, npm_command: "exec", ...(color ? { FORCE_COLOR: "1" } : {}) };
  const { status } = spawnSync(process.execPath, [BUILT.main, ...args], {
    cwd: dir,
    env,
    stdio: "inherit",
  });
  if (status === expected) return;
  asExpected = false;
  process.stdout.write(`The demo expected exit code ${expected}, not ${status}.\n`);
}

/** Uses one of our solutions as the attempt. */
function answerWith(file: string): void {
  const stub = JSON.stringify(paths.stub);
  const source = readFileSync(file, "utf8").replace(/from "[^"]*\/stub\.ts"/, `from ${stub}`);
  writeFileSync(attempt, source);
}

try {
  say(`1. A stub to fill in, written to ${dir}`);
  kata(EXIT.ok, "start", SLUG);

  say("2. The untouched stub scores 0, and the report says what is missing");
  kata(EXIT.failed, "grade", SLUG);

  say("3. A wrong answer: it treats the hash as signed, so half of the positions are lost");
  writeFileSync(
    attempt,
    mistakeAsModule(loadKata({ root: PACKAGE_ROOT }, SLUG), "signed-index", attempt),
  );
  kata(EXIT.failed, "grade", SLUG);

  say("4. A right answer: every property holds, so the budgets are measured too");
  answerWith(paths.reference);
  kata(EXIT.ok, "grade", SLUG);
} finally {
  removeScratchFolder(dir);
}
say(
  asExpected
    ? "Your turn: npx kata start bloom-filter"
    : "Something is wrong here: npx kata doctor",
);
process.exitCode = asExpected ? EXIT.ok : EXIT.bug;
