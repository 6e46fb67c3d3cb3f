import { defineConfig } from "vitest/config";

/** These change or weigh their process, or mock a module. */
const ISOLATED = [
  "graders/harness/{ambient-guard,intrinsics,sink}.test.ts",
  "graders/grading/grade/{busy-machine,slow-type-check}.test.ts",
  "graders/grading/run/{measure-memory,run-spec}.test.ts",
];

/** What `npm run test:e2e` runs. `npm test` runs all other files. */
const SLOW = [
  "cli/dev/e2e/package.test.ts",
  "cli/dev/e2e/help-examples.test.ts",
  "cli/dev/e2e/changed-engine.test.ts",
  "cli/dev/e2e/serve-check.test.ts",
  "cli/dev/e2e/class-packs.test.ts",
  "cli/dev/e2e/hostile.test.ts",
  "cli/dev/e2e/fuzz-worksheets.test.ts",
  "cli/dev/e2e/serve-page.test.ts",
  "cli/dev/e2e/packs.test.ts",
  "cli/dev/e2e/scaffolds.test.ts",
  "cli/dev/e2e/worksheet-page.test.ts",
  "cli/dev/e2e/always-ends.test.ts",
  "cli/dev/e2e/verify.test.ts",
  "cli/dev/e2e/grade.test.ts",
  "cli/dev/e2e/own-tests.test.ts",
  "cli/dev/e2e/hostile-pack.test.ts",
  "cli/dev/e2e/serve-real.test.ts",
  "cli/dev/e2e/released-116d2fa-work.test.ts",
  "cli/dev/e2e/hunt.test.ts",
  "cli/dev/e2e/budgets.test.ts",
  "cli/dev/e2e/released.test.ts",
  "cli/dev/e2e/report-page.test.ts",
  "cli/dev/e2e/released-a48acde.test.ts",
  "cli/dev/e2e/look-back.test.ts",
  "cli/dev/e2e/proofs.test.ts",
  "cli/dev/e2e/debug.test.ts",
  "cli/dev/e2e/clear-endings.test.ts",
  "cli/dev/e2e/whole-plan.test.ts",
  "cli/dev/e2e/simulation.test.ts",
  "cli/dev/e2e/levels.test.ts",
  "cli/dev/e2e/serve.test.ts",
  "cli/dev/e2e/mock.test.ts",
  "cli/dev/e2e/mutants.test.ts",
  "cli/dev/e2e/interview.test.ts",
  "cli/dev/e2e/families.test.ts",
  "cli/dev/e2e/newer-checks.test.ts",
  "cli/dev/e2e/mistake.test.ts",
  "cli/dev/e2e/system.test.ts",
  "cli/dev/e2e/bad-attempt.test.ts",
  "cli/dev/e2e/golden.test.ts",
  "cli/dev/e2e/damaged-files.test.ts",
  "cli/dev/e2e/repair.test.ts",
  "graders/grading/run/static/honest.test.ts",
  "graders/grading/run/contained-process.test.ts",
  "graders/practice/serve/contract.test.ts",
  "graders/harness/sim/planted-bugs.test.ts",
  "cli/flows/watch/watch-file.test.ts",
];

/** Tests of the engine and the CLI. Specs judge attempts: `kata grade` and `kata author verify` run those. */
export default defineConfig({
  test: {
    exclude: ["graders/fixtures/**", "cli/dev/e2e/released/**"],
    // Files share their process, and with it the loaded engine and the warm CLI of cli/dev/e2e/run-cli.ts.
    projects: [
      {
        extends: true,
        test: {
          name: "shared",
          include: ["{cli,graders}/**/*.test.ts"],
          exclude: [...ISOLATED, ...SLOW],
          isolate: false,
        },
      },
      { extends: true, test: { name: "isolated", include: ISOLATED } },
      { extends: true, test: { name: "slow", include: SLOW, isolate: false } },
    ],
    globalSetup: ["./cli/dev/e2e/own-temporary-folder.ts", "./graders/fixtures/real-servers.ts"],
    // Many tests start real processes: a grade, a type check, the built CLI.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    unstubEnvs: true,
    maxWorkers: 2,
    // .ci/run counts from this file what each test command did.
    ...(process.env["TEST_RESULTS"] !== undefined && {
      reporters: ["default", "json"],
      outputFile: { json: process.env["TEST_RESULTS"] },
    }),
  },
});
