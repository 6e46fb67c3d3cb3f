import { execFile, spawn } from "node:child_process";
import { loadavg } from "node:os";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import type { GradeReport } from "../../../graders/model/grade-report.ts";

/*
 * `npm run soak:busy [slug…]`: grades every reference alongside twelve busy processes. A grade may be
 * inconclusive, but none may fail.
 */
const BUSY_PROCESSES = 12;
/** Several grades at a time add to the load, and finish the soak sooner. */
const CONCURRENT_GRADES = 4;
/** A busy loop that exits when this process does, however that happens. */
const SPIN = `process.stdin.on("close", () => process.exit()).resume();
  (function spin() { for (const end = Date.now() + 200; Date.now() < end; ); setImmediate(spin); })();`;

const requested = process.argv.slice(2);
const waiting = findKatas(PACKAGE_ROOT)
  .filter(({ slug }) => requested.length === 0 || requested.includes(slug))
  .map((place) => loadKataAt(PACKAGE_ROOT, place))
  .values();
const cwd = makeScratchFolder("soak");
// Each gets a separate session, as a worker does, because Linux divides a core among sessions first.
const busy = Array.from({ length: BUSY_PROCESSES }, () =>
  spawn(process.execPath, ["--eval", SPIN], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  }),
);
const counts = { passed: 0, inconclusive: 0, failed: 0 };
try {
  await Promise.all(Array.from({ length: CONCURRENT_GRADES }, gradeWaiting));
} finally {
  for (const child of busy) child.kill();
  removeScratchFolder(cwd);
}
const { passed, inconclusive, failed } = counts;
process.stdout.write(`\n${passed} passed, ${inconclusive} inconclusive, ${failed} failed\n`);
if (failed > 0) process.exitCode = 1;

async function gradeWaiting(): Promise<void> {
  for (const { slug, paths } of waiting) {
    const startedMs = performance.now();
    const { code, stdout } = await grade(slug, paths.reference);
    const outcome = code === 0 ? "passed" : code === 5 ? "inconclusive" : "failed";
    counts[outcome] += 1;
    const seconds = Math.round((performance.now() - startedMs) / 1_000);
    const facts = `${seconds} s, load ${Math.round(loadavg()[0] ?? 0)}`;
    const why = outcome === "passed" ? "" : `\n  ${explain(stdout)}`;
    process.stdout.write(`${slug.padEnd(26)}${outcome.padEnd(14)}${facts}${why}\n`);
  }
}

function grade(slug: string, file: string): Promise<{ code: unknown; stdout: string }> {
  const args = [BUILT.main, "grade", slug, "--file", file, "--json"];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd }, (error, stdout) =>
      resolve({ code: error === null ? 0 : error.code, stdout }),
    );
  });
}

function explain(stdout: string): string {
  const { detail, budgets = [] } = JSON.parse(stdout || "{}") as Partial<GradeReport>;
  const notWithin = budgets.filter(({ outcome }) => outcome !== "within");
  return [detail ?? stdout, ...notWithin.map(({ id, why = "" }) => `${id}: ${why}`)].join("\n  ");
}
