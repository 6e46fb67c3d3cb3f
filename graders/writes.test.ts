import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { withSlashes } from "./catalog/canonical-path.ts";
import { filesUnder, PACKAGE_ROOT } from "./catalog/paths.ts";

/** The calls of node:fs that can leave a file half written. */
const DIRECT_WRITE =
  /\b((writeFile|appendFile|copyFile|truncate)(Sync)?|cpSync|writeSync|createWriteStream)\b/;

/** The beginnings of the paths that may write without `replaceFile`, by reason. */
const EXEMPT = {
  "the two writers": ["graders/catalog/replace-file.ts", "cli/workspace/append-line.ts"],
  "tests, benchmarks and build steps": [
    "cli/bench/",
    "cli/e2e/",
    "cli/main-path/",
    "graders/fixtures/",
    "cli/worksheet/page/bundle-drawing.ts",
  ],
  "only into a private scratch folder": [
    "cli/class/work/lane.ts",
    "cli/demo.ts",
    "cli/group/regrade-shares.ts",
    "graders/grade/asked-of.ts",
    "graders/mistakes/with-wrongs.ts",
    "graders/run/bench-plan.ts",
    "graders/run/run-examples.ts",
    "graders/run/typecheck.ts",
    "graders/verify/mutants/weigh-survivors.ts",
    "graders/verify/repair/judge-repair.ts",
  ],
  "only to a channel or to stdout": ["graders/harness/sink.ts", "graders/local/debug-setup.ts"],
};

test("every file that outlives a command is written by replaceFile or appendLine", () => {
  const writers = ["cli", "graders"]
    .flatMap((tree) => filesUnder(join(PACKAGE_ROOT, tree)))
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .filter((file) => DIRECT_WRITE.test(readFileSync(file, "utf8")))
    .map((file) => withSlashes(relative(PACKAGE_ROOT, file)));
  const exempt = Object.values(EXEMPT).flat();
  expect(writers).toContain("graders/catalog/replace-file.ts");
  expect(writers.filter((file) => !exempt.some((start) => file.startsWith(start)))).toEqual([]);
});
