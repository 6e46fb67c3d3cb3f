import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";

/* `npm run pictures`: retakes the screenshots, by running the tests that follow the README and the tutorials. */
const TESTS = ["e2e/front-page", "e2e/getting-started", "e2e/first-design", "e2e/app-say-it"];
const FOLDER = join(PACKAGE_ROOT, "docs/pictures");

const vitest = join(PACKAGE_ROOT, "node_modules/vitest/vitest.mjs");
const tests = spawnSync(process.execPath, [vitest, "run", ...TESTS], {
  cwd: PACKAGE_ROOT,
  env: { ...process.env, KATA_PICTURES: "1", KATA_TESTS_REQUIRE: "chromium" },
  stdio: "inherit",
});

const screenshots = readdirSync(FOLDER).filter((name) => name.endsWith(".png"));
const { error } = spawnSync("pngquant", ["--force", "--ext", ".png", "96", ...screenshots], {
  cwd: FOLDER,
});
if (error !== undefined)
  process.stderr.write("The screenshots are not compressed. Install pngquant, and try again.\n");
process.exitCode = tests.status ?? 1;
