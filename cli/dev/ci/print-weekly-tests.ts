import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { chooseChecks } from "./choose-checks.ts";
import { untouchedWeeklyTests } from "./weekly-tests.ts";

/* Prints the test files that `.ci/run` leaves to the weekly run, one on each line. */

const { files } = chooseChecks(PACKAGE_ROOT, process.env["KATA_BASE"]);
for (const test of untouchedWeeklyTests(files)) process.stdout.write(`${test}\n`);
