/** Slow tests of something that a change elsewhere seldom breaks. */
interface WeeklyGroup {
  readonly tests: readonly string[];
  /** The files and folders that they test. */
  readonly area: readonly string[];
}

const e2e = (...names: string[]): string[] => names.map((name) => `cli/dev/e2e/${name}.test.ts`);

/** Every area also has a test that is not listed here, and so runs for each change. */
export const WEEKLY_GROUPS: readonly WeeklyGroup[] = [
  {
    tests: [...e2e("git-install"), "cli/node-version.test.ts"],
    area: [
      "package.json",
      "package-lock.json",
      "cli/dev/build",
      "cli/main.ts",
      "cli/node-version.ts",
    ],
  },
  {
    tests: e2e("site-export", "site-grading", "site-python", "site-storage"),
    area: [
      "cli/app/site",
      "cli/app/server",
      "cli/app/pages/storage",
      "cli/dev/build",
      "cli/dev/site",
    ],
  },
  { tests: e2e("mcp-library"), area: ["cli/mcp", "templates/assistant"] },
  {
    tests: e2e("serve-check", "serve-crash", "serve-page", "serve-setup"),
    area: [
      "graders/serve",
      "cli/terminal/commands/solve/serve",
      "solutions/systems",
      "spec/systems",
    ],
  },
  {
    tests: [
      ...e2e("always-ends", "clear-endings", "hostile"),
      "graders/katas/grading/run/compile-spec.test.ts",
    ],
    area: ["graders/katas/grading", "graders/harness", "graders/fixtures/attempts"],
  },
  {
    tests: ["graders/katas/grading/run/static/honest.test.ts"],
    area: ["graders/katas/grading/run", "graders/fixtures/attempts", "solutions", "spec"],
  },
  {
    tests: [
      ...e2e("debug", "own-tests", "polish"),
      "graders/katas/grading/local/plain-vitest.test.ts",
    ],
    area: [
      "graders/katas/grading/local",
      "cli/terminal/commands/solve/debug-command.ts",
      "cli/terminal/commands/solve/test-command.ts",
      "cli/terminal/dialogues/debug",
      "package-lock.json",
    ],
  },
  {
    tests: [
      ...e2e(
        "changed-engine",
        "families",
        "hunt",
        "mutants",
        "newer-checks",
        "pack-readme",
        "proofs",
        "scaffolds",
      ),
      "graders/katas/verify/checks/scaling-round.test.ts",
      "graders/katas/verify/checks/verdicts-kept.test.ts",
      "graders/katas/verify/verdicts/carry-scores.test.ts",
    ],
    area: [
      "graders/katas/verify",
      "graders/katas/catalog",
      "cli/terminal/commands/author",
      "cli/terminal/commands/practice/hunt",
      "cli/workspace/packs",
      "graders/study/hunt",
      "cli/dev/ci",
      "templates/kata",
      "templates/pack",
    ],
  },
  {
    tests: [
      "graders/harness/sim/planted-bugs.test.ts",
      "graders/harness/system/system-checks.test.ts",
      "graders/kit/check/linear/explain.test.ts",
      "graders/kit/check/linear/linearizable.test.ts",
      "graders/kit/sim/determinism.test.ts",
    ],
    area: ["graders/harness", "graders/kit"],
  },
  {
    tests: e2e("python-authoring", "python-editions"),
    area: [
      "graders/katas/python-edition",
      "graders/katas/verify/verify-python.ts",
      "graders/katas/verify/checks/python-files.ts",
      "templates/attempt/kata_kit.py",
    ],
  },
  {
    tests: ["graders/katas/grading/grade/hostile-python.test.ts"],
    area: ["graders/python", "cli/dev/build/build-python.ts"],
  },
  {
    tests: e2e("python-with-others"),
    area: ["graders/class", "graders/study/group", "cli/terminal/commands/group"],
  },
  { tests: e2e("help-examples"), area: ["cli/terminal"] },
  {
    tests: [
      ...e2e("app-group-boards", "whiteboard-steps"),
      "cli/app/pages/walk-through/readable-stages.test.ts",
    ],
    area: [
      "cli/app/whiteboard",
      "cli/app/pages/group",
      "cli/app/pages/walk-through",
      "graders/designs",
      "templates/worksheets/systems",
    ],
  },
  {
    tests: e2e("fuzz-worksheets"),
    area: [
      "graders/designs/api",
      "graders/designs/data-model",
      "graders/designs/document",
      "graders/designs/quantity",
      "graders/designs/read",
      "graders/compat",
    ],
  },
  {
    tests: e2e("worksheet-page"),
    area: ["cli/app/single-file", "cli/app/whiteboard", "cli/terminal/commands/design/page"],
  },
  {
    tests: e2e("readme-picture"),
    area: [
      "README.md",
      "templates/worksheets/systems/twitter",
      "templates/worksheets/systems/twitter.json",
    ],
  },
  {
    tests: e2e("app-input", "app-touch", "app-translation", "app-zoom"),
    area: [
      "cli/app/browser",
      "cli/app/controls",
      "cli/app/shell",
      "cli/app/whiteboard/board",
      "cli/app/whiteboard/styles",
      "cli/ui/page/base.css",
      "package-lock.json",
    ],
  },
  {
    tests: e2e("class-packs"),
    area: [
      "graders/class",
      "graders/katas/catalog/packs",
      "cli/terminal/commands/class",
      "cli/terminal/dialogues/packs",
      "cli/workspace/packs",
      "templates/class",
    ],
  },
];

/** The weekly tests that these changed files leave alone. */
export function untouchedWeeklyTests(changed: readonly string[]): string[] {
  const isChanged = (path: string): boolean =>
    changed.some((file) => `${file}/`.startsWith(`${path}/`));
  return WEEKLY_GROUPS.flatMap(({ tests, area }) =>
    area.some(isChanged) ? [] : tests.filter((test) => !isChanged(test)),
  );
}
