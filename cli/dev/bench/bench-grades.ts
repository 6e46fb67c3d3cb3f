import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  BUILT,
  findKatas,
  type GradeReport,
  loadKataAt,
  PACKAGE_ROOT,
} from "../../../graders/index.ts";

/* `npm run bench:grades [slug…]`: how long a user waits for a passing grade, kata by kata. */
const requested = process.argv.slice(2);
const cwd = mkdtempSync(join(tmpdir(), "kata-bench-"));
const seconds = (ms = 0): string => `${(ms / 1_000).toFixed(1)} s`;
try {
  const places = findKatas(PACKAGE_ROOT).filter(
    ({ slug }) => requested.length === 0 || requested.includes(slug),
  );
  const waitsMs = places
    .map((place) => {
      const { slug, paths } = loadKataAt(PACKAGE_ROOT, place);
      const args = [BUILT.main, "grade", slug, "--file", paths.reference, "--json"];
      const startedMs = performance.now();
      const { stdout } = spawnSync(process.execPath, args, { cwd, env: {}, encoding: "utf8" });
      const waitMs = performance.now() - startedMs;
      const { verdict, times } = JSON.parse(stdout) as GradeReport;
      process.stdout.write(
        `${slug.padEnd(26)}${seconds(waitMs)}  properties ${seconds(times.propertiesMs)}, budgets ${seconds(times.budgetsMs)}, ${verdict}\n`,
      );
      return waitMs;
    })
    .sort((a, b) => a - b);
  process.stdout.write(
    `median ${seconds(waitsMs[waitsMs.length >> 1])}, longest ${seconds(waitsMs.at(-1))}\n`,
  );
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
