import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { findKatas, loadKataAt, type Kata, PACKAGE_ROOT } from "../../graders/index.ts";

const MAIN = fileURLToPath(new URL("../main.js", import.meta.url));

/** What the benches read of a grade. */
export interface Graded {
  readonly properties: readonly { readonly id: string; readonly outcome: string }[];
  readonly times: { readonly propertiesMs: number };
}

/** Grades a file by the built command, in a folder of its own so that no history is touched. */
export function gradeOnce(slug: string, file: string, ...options: string[]): Graded {
  const cwd = mkdtempSync(join(tmpdir(), "kata-bench-"));
  try {
    const words = ["grade", slug, "--file", file, "--no-budget", "--json", ...options];
    const { stdout, stderr } = spawnSync(process.execPath, [MAIN, ...words], {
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

/** The katas whose kind is simulation. */
export function simulationKatas(): Kata[] {
  return findKatas(PACKAGE_ROOT)
    .map((place) => loadKataAt(PACKAGE_ROOT, place))
    .filter(({ manifest }) => manifest.kind === "simulation");
}
