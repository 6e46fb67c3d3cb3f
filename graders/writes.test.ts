import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { filesUnder } from "./files/files-under.ts";
import { PACKAGE_ROOT } from "./files/package-root.ts";
import { withSlashes } from "./files/canonical-path.ts";

/** The node:fs calls that can leave a file half written. */
const DIRECT_WRITE =
  /\b((writeFile|appendFile|copyFile|truncate)(Sync)?|cpSync|writeSync|createWriteStream)\b/;

/** The path prefixes that may write without `replaceFile`, grouped by reason. */
const EXEMPT = {
  "the two writers": ["graders/files/replace-file.ts", "graders/files/append-line.ts"],
  "tests, benchmarks and build steps": [
    "cli/dev/bench/",
    "cli/dev/e2e/",
    "cli/dev/local-models/",
    "cli/dev/main-path/",
    "cli/dev/site/main-path/",
    "graders/fixtures/",
    "cli/dev/build/",
  ],
  "only into a private scratch folder": [
    "graders/katas/grading/batch/grading-worker.ts",
    "cli/dev/demo/show-code.ts",
    "cli/dev/demo/show-design.ts",
    "cli/workspace/group/add-shares.ts",
    "cli/workspace/group/shares-in-zip.ts",
    "graders/katas/grading/grade/requirements.ts",
    "graders/katas/mistakes/with-wrong-answers.ts",
    "graders/katas/grading/run/bench-plan.ts",
    "graders/katas/grading/run/run-examples.ts",
    "graders/katas/grading/run/typecheck.ts",
    "graders/katas/verify/mutants/check-survivor-memory.ts",
    "graders/katas/verify/repair/judge-repair.ts",
  ],
  "only to the disk in a browser's memory": ["cli/app/site/stand-ins/node/fs.ts"],
  "only to a channel or to stdout": [
    "graders/harness/host.ts",
    "graders/katas/grading/local/debug-setup.ts",
  ],
};

test("every file that outlives a command is written by replaceFile or appendLine", () => {
  const writers = ["cli", "graders"]
    .flatMap((tree) => filesUnder(join(PACKAGE_ROOT, tree)))
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .filter((file) => {
      const source = readFileSync(file, "utf8");
      return source.includes("node:fs") && DIRECT_WRITE.test(source);
    })
    .map((file) => withSlashes(relative(PACKAGE_ROOT, file)));
  const exempt = Object.values(EXEMPT).flat();
  expect(writers).toContain("graders/files/replace-file.ts");
  expect(writers.filter((file) => !exempt.some((start) => file.startsWith(start)))).toEqual([]);
});
