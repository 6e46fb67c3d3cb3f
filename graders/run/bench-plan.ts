import { copyFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { canonicalPath, isInside } from "../catalog/canonical-path.ts";
import { readCoachProof } from "../catalog/packs/coach-proof.ts";
import { kataFolders } from "../catalog/paths.ts";
import type { Figures } from "../model/coach-proof.ts";
import { KataError } from "../model/kata-error.ts";
import type { Kata } from "../model/kata.ts";
import type { BenchPlan } from "../model/outcome.ts";
import { nameOf } from "../model/slug.ts";
import { bundle } from "./bundle.ts";

/** Implementations that warm a workload's code before it counts: from four on it stays generic. */
const WARMERS = 4;

/**
 * Bundles into `dir` all that a bench process loads. With `figures`, that includes no solution.
 * @throws KataError `content-broken` or `attempt-unreadable` when the bundler refuses a file.
 */
export async function makeBenchPlan(
  kata: Kata,
  attemptFile: string,
  measures: BenchPlan["measures"],
  dir: string,
  figures: Figures | undefined = coachFigures(kata),
): Promise<BenchPlan> {
  const { slug, reference, alternatives, paths } = kata;
  const bundleOwn = async (name: string, file: string): Promise<string> => {
    await bundle([{ name, file }], kataFolders(paths), dir).catch((error: unknown) => {
      throw new KataError("content-broken", { slug, why: "its bench cannot be bundled" }, error);
    });
    return join(dir, `${name}.mjs`);
  };
  const bench = await bundleOwn("bench", paths.bench);
  const rival = figures ?? (await bundleOwn("reference", reference.file));
  const { attempt } = await bundle(
    [{ name: "attempt", file: attemptFile }],
    attemptFolders(kata, attemptFile),
    dir,
  ).catch((error: unknown) => {
    const why = "it cannot be bundled";
    throw new KataError("attempt-unreadable", { slug, file: attemptFile, why }, error);
  });
  const warmers: string[] = [];
  // Memory is weighed, not timed: there is nothing to warm.
  if (measures === "time") {
    for (const { file } of figures === undefined ? alternatives : [])
      warmers.push(await bundleOwn(`warmer-${warmers.length}`, file));
    while (warmers.length < WARMERS) {
      const copy = join(dir, `warmer-${warmers.length}.mjs`);
      await copyFile(typeof rival === "string" ? rival : attempt, copy);
      warmers.push(copy);
    }
  }
  return { slug, measures, bench, attempt, reference: rival, warmers };
}

function coachFigures({ pack, slug }: Kata): Figures | undefined {
  if (pack?.isForStudents !== true) return undefined;
  return readCoachProof(pack).figures[nameOf(slug)] ?? {};
}

/** An attempt is made of its own folder; a solution, of all that a kata may be made of. */
function attemptFolders({ paths, pack }: Kata, attemptFile: string): string[] {
  const folder = dirname(canonicalPath(attemptFile));
  if (pack?.isForStudents === true) return [folder];
  return isInside(paths.solutionDir, folder) ? kataFolders(paths) : [folder];
}
