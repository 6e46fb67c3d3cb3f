import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import type { Kata } from "../../../graders/model/kata.ts";

/** The parts of a grade that the benchmarks read. */
export interface Graded {
  readonly properties: readonly { readonly id: string; readonly outcome: string }[];
  readonly times: { readonly propertiesMs: number };
}

/** Grades a file with the built CLI, in a temporary folder so that no history is touched. */
export function gradeOnce(slug: string, file: string, ...options: string[]): Graded {
  const cwd = mkdtempSync(join(tmpdir(), "kata-bench-"));
  try {
    const words = ["grade", slug, "--file", file, "--no-budget", "--json", ...options];
    const { stdout, stderr } = spawnSync(process.execPath, [BUILT.main, ...words], {
      cwd,
      encoding: "utf8",
      maxBuffer: 2 ** 26,
    });
    if (stdout === "") throw new Error(`${slug}: ${stderr}`);
    return JSON.parse(stdout) as Graded;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

export function simulationKatas(): Kata[] {
  return findKatas(PACKAGE_ROOT)
    .map((place) => loadKataAt(PACKAGE_ROOT, place))
    .filter(({ manifest }) => manifest.kind === "simulation");
}
