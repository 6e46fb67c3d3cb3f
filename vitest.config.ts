import { readdirSync, readFileSync } from "node:fs";
import { defineConfig } from "vitest/config";
import { LongestFirst } from "./cli/dev/ci/longest-first.ts";
import { ShortReporter } from "./cli/dev/ci/short-reporter.ts";

const E2E = "cli/dev/e2e";

/** The end-to-end tests of `npm test`: one real path through each area, then files that take a second. */
const FAST_E2E = ["grade", "group", "bad-packs", "outside-input", "start", "worksheet-grade"].map(
  (name) => `${name}.test.ts`,
);

/** Most tests in these folders grade whole designs, or run whole commands or interviews. */
const SLOW_FOLDERS = [
  "graders/designs/{advice,authoring,judge,resolve,rules,walk-through}",
  "graders/rounds/design",
  "cli/{llm,mcp,terminal/commands}",
].map((folder) => `${folder}/**/*.test.ts`);

/** These grade many designs, or verify many definitions. */
const SWEEPS = [
  "cli/app/pages/designs/compare/main-differences.test.ts",
  "cli/dev/released-ids/released-ids.test.ts",
  "cli/dev/released-grades/released-grades.test.ts",
  "cli/scrambled-messages.test.ts",
  "cli/ui/worksheet/whole-report.test.ts",
  "graders/designs/syntax/{document/saved-sheets,writer/offer-readings}.test.ts",
  "graders/designs/problem/guarantee.test.ts",
  "graders/editor/{build/clauses,build/listed-fixes,line/line,suggest/suggest-change}.test.ts",
  "graders/study/{debrief/debrief,drills/flaws/flaws}.test.ts",
  "graders/worksheets/tricky-designs.test.ts",
];

/** `npm run test:e2e` runs these, `SLOW_DOM` and `SLOW_ISOLATED`. `npm test` runs all other files. */
const SLOW = [
  ...SLOW_FOLDERS,
  ...SWEEPS,
  ...readdirSync(new URL(E2E, import.meta.url))
    .filter((file) => file.endsWith(".test.ts") && !FAST_E2E.includes(file))
    .map((file) => `${E2E}/${file}`),
  "graders/designs/{incidents/flow,execute/replay,execute/tables}/cross-check.test.ts",
  "graders/designs/execute/redis/real-redis.test.ts",
  "graders/harness/{sim/planted-bugs,system/system-checks}.test.ts",
  "graders/katas/grading/{grade/hostile-python,grade/printing,local/plain-vitest,python-wording/exceptions}.test.ts",
  "graders/katas/grading/run/{compile-spec,static/honest}.test.ts",
  "graders/katas/verify/{checks/scaling-round,checks/verdicts-kept,verdicts/carry-scores}.test.ts",
  "graders/kit/{check/linear/explain,check/linear/linearizable,sim/determinism}.test.ts",
  "cli/terminal/dialogues/{interview/interview,watch/watch-file}.test.ts",
  "cli/app/whiteboard/draw/place-box.test.ts",
  "cli/ui/grade/grade-text.test.ts",
  "cli/workspace/adapter/{broken-drills,reading/pack-course,reading/read-manual,search/search,self-ratings}.test.ts",
  "cli/workspace/{adapter/rounds,rounds/design/interview-report,three-front-ends,zip/workspace-zip}.test.ts",
  "graders/katas/grading/grade/{judge-budgets,released-stubs}.test.ts",
  "graders/katas/grading/run/{contained-process,sandbox,warm-spec}.test.ts",
  "graders/class/{intake/read-submissions,sheets/class-sheets}.test.ts",
  "graders/python/{interpreter/interpreter,load-subject}.test.ts",
  "graders/records/history/history-file.test.ts",
  "graders/serve/{contract,log-and-provider,check/check-service}.test.ts",
];

/** These slow tests have deadlines on the real clock, so each runs alone, after all others. */
const REAL_TIME = [`${E2E}/serve-check.test.ts`];

/** These change or weigh their process, or mock a module. */
const ISOLATED = [
  "cli/ui/markdown/code-block.test.ts",
  "graders/harness/{ambient-guard,intrinsics,sink}.test.ts",
  "graders/katas/grading/grade/{busy-machine,slow-type-check}.test.ts",
  "graders/katas/grading/run/{measure-growth,run-spec}.test.ts",
];
const SLOW_ISOLATED = [
  "cli/app/site/stand-ins/parse-module.test.ts",
  "cli/app/whiteboard/{incidents,work-per-edit}.test.ts",
  "graders/katas/grading/run/measure-memory.test.ts",
];

const textOf = (file: string): string => readFileSync(new URL(file, import.meta.url), "utf8");
/** These render components into happy-dom. In another project, each would replace a warm process with a new one. */
const DOM = readdirSync(new URL("cli/app", import.meta.url), { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".test.ts"))
  .map((file) => `cli/app/${file.replaceAll("\\", "/")}`)
  .filter((file) => textOf(file).includes("@vitest-environment"));
/** These load the whole board, or a page with its workspace. */
const SLOW_DOM = DOM.filter((file) => /fixtures\/render-|test-workspace/.test(textOf(file)));

/** .ci/run names a file for the results, from which it counts the tests and ranks their costs. */
const RESULTS = process.env["TEST_RESULTS"];

const EVERY_PROJECT = {
  // A project does not inherit this from the root, and by default gets one worker on two cores.
  maxWorkers: 2,
  // These only end a hang. A test that takes 20 s of CPU must pass with a small share of a core.
  testTimeout: 240_000,
  hookTimeout: 240_000,
  // The default of one second is too short on a busy machine.
  expect: { poll: { timeout: 30_000 } },
  unstubEnvs: true,
  setupFiles: RESULTS === undefined ? [] : [".ci/record-cost.mjs"],
  // A later run transforms only the files that have changed.
  fsModuleCache: true,
};
/** Files share their process, and with it the loaded engine and the warm CLI of run-cli.ts. */
const SHARED_PROCESS = {
  ...EVERY_PROJECT,
  isolate: false,
  setupFiles: [...EVERY_PROJECT.setupFiles, `${E2E}/save-cpu.ts`, `${E2E}/restore-environment.ts`],
  // Node imports the modules itself. That is quicker than Vite's runner, but `vi.mock` does not work.
  fsModuleCache: false,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [
    `--import=${new URL(`${E2E}/load-typescript.mjs`, import.meta.url).href}`,
    "--enable-source-maps",
    // The grader's module loader imports from this part of node:vm.
    "--experimental-vm-modules",
    // Tests make much short-lived garbage.
    "--max-semi-space-size=64",
  ],
};

const SHARED_DOM = {
  ...SHARED_PROCESS,
  setupFiles: [...SHARED_PROCESS.setupFiles, "cli/app/whiteboard/fixtures/set-up-components.ts"],
};

/** Tests of the engine and the CLI. Specs judge attempts: `kata grade` and `kata author verify` run those. */
export default defineConfig({
  test: {
    // No project extends this configuration, because each would run the global setup again.
    projects: [
      {
        extends: false,
        test: {
          ...SHARED_PROCESS,
          name: "shared",
          include: ["{cli,graders}/**/*.test.ts"],
          exclude: [
            ...DOM,
            ...ISOLATED,
            ...SLOW,
            ...SLOW_ISOLATED,
            "graders/fixtures/**",
            `${E2E}/released/**`,
            "**/node_modules/**",
          ],
        },
      },
      {
        extends: false,
        test: {
          ...SHARED_DOM,
          name: "dom",
          include: DOM,
          exclude: SLOW_DOM,
        },
      },
      { extends: false, test: { ...EVERY_PROJECT, name: "isolated", include: ISOLATED } },
      {
        extends: false,
        test: {
          ...SHARED_PROCESS,
          name: "slow",
          include: SLOW,
          exclude: REAL_TIME,
          globalSetup: `${E2E}/note-missing-servers.mjs`,
        },
      },
      // Projects start in the order of their names, and these long files must not come last.
      {
        extends: false,
        test: { ...SHARED_DOM, name: "dom-slow", include: SLOW_DOM, exclude: SLOW_ISOLATED },
      },
      { extends: false, test: { ...EVERY_PROJECT, name: "isolated-slow", include: SLOW_ISOLATED } },
      {
        extends: false,
        test: {
          ...SHARED_PROCESS,
          name: "real-time",
          include: REAL_TIME,
          maxWorkers: 1,
          sequence: { groupOrder: 1 },
        },
      },
    ],
    globalSetup: `${E2E}/own-temporary-folder.ts`,
    sequence: { sequencer: LongestFirst },
    reporters: [new ShortReporter(), ...(RESULTS === undefined ? [] : ["json" as const])],
    ...(RESULTS !== undefined && { outputFile: { json: RESULTS } }),
  },
});
