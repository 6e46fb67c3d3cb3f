import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { offersPython, pythonPaths } from "../../../graders/katas/catalog/python-paths.ts";
import { median } from "../../../graders/katas/grading/judge/statistics.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import type { GradeReport } from "../../../graders/model/grade-report.ts";
import { timeExamples } from "./time-examples.ts";

/*
 * `npm run bench -- grades [slug…]`: how long a user waits for a grade, as a multiple of `vitest run`
 * on lru-cache's example tests. That is timed throughout the run, as a machine's speed drifts.
 * With `--python`, it grades in Python, and also compares with the same katas in TypeScript.
 */
const KATAS_PER_BASELINE = 5;

const isForPython = process.argv.includes("--python");
const requested = process.argv.slice(2).filter((it) => it !== "--python");
const cwd = mkdtempSync(join(tmpdir(), "kata-bench-"));
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(2)} s`;

function timeGrade(slug: string, file: string): { waitMs: number; report: GradeReport } {
  const args = [BUILT.main, "grade", slug, "--file", file, "--json"];
  const startedMs = performance.now();
  const { stdout } = spawnSync(process.execPath, args, { cwd, env: {}, encoding: "utf8" });
  return { waitMs: performance.now() - startedMs, report: JSON.parse(stdout) as GradeReport };
}

try {
  const katas = findKatas(PACKAGE_ROOT)
    .filter(({ slug }) => requested.length === 0 || requested.includes(slug))
    .map((place) => loadKataAt(PACKAGE_ROOT, place))
    .filter(({ paths }) => !isForPython || offersPython(paths));
  const typeScriptMs: number[] = [];
  const [baselinesMs, stubsMs, passesMs]: [number[], number[], number[]] = [[], [], []];
  for (const [index, { slug, paths }] of katas.entries()) {
    if (index % KATAS_PER_BASELINE === 0) baselinesMs.push(timeExamples());
    if (isForPython) typeScriptMs.push(timeGrade(slug, paths.reference).waitMs);
    const files = isForPython ? pythonPaths(paths) : paths;
    const stub = timeGrade(slug, files.stub);
    const { waitMs, report } = timeGrade(slug, files.reference);
    stubsMs.push(stub.waitMs);
    passesMs.push(waitMs);
    const { propertiesMs, budgetsMs } = report.times;
    const parts = `properties ${seconds(propertiesMs)}, budgets ${seconds(budgetsMs)}`;
    process.stdout.write(
      `${slug.padEnd(26)}stub ${seconds(stub.waitMs)}, ${report.verdict} ${seconds(waitMs)} (${parts})\n`,
    );
  }
  const rows = {
    "vitest run on example tests": median(baselinesMs),
    "an untouched stub, median": median(stubsMs),
    "a passing grade, median": median(passesMs),
    "a passing grade, slowest": Math.max(...passesMs),
    ...(isForPython && { "in TypeScript, median": median(typeScriptMs) }),
  };
  for (const [what, ms] of Object.entries(rows)) {
    const multiple = (ms / median(baselinesMs)).toFixed(2);
    process.stdout.write(`${what.padEnd(30)}${seconds(ms)}  ${multiple}x\n`);
  }
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
