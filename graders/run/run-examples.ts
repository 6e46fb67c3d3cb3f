import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { exampleTestsFor } from "../catalog/example-tests.ts";
import { makeScratchFolder, removeScratchFolder } from "../catalog/scratch-folder.ts";
import type { Kata } from "../model/kata.ts";
import type { Subject } from "../model/subject.ts";
import { containSpec, type SpecEnd } from "./contain-spec.ts";

/** Runs a kata's example tests in one contained process: a suite for each subject, under its name. */
export async function runExamples(
  { slug, root, paths }: Kata,
  subjects: readonly Subject[],
  signal: AbortSignal,
): Promise<SpecEnd> {
  const dir = makeScratchFolder("examples");
  try {
    const suites = subjects.map(({ name, file }, index) => {
      writeFileSync(join(dir, `${index}.ts`), exampleTestsFor(paths, file));
      return `describe(${JSON.stringify(name)}, () => import("./${index}.ts"));`;
    });
    const spec = join(dir, "all.test.ts");
    writeFileSync(spec, ['import { describe } from "vitest";', ...suites].join("\n"));
    return await containSpec(
      { root, paths: { ...paths, spec } },
      { slug, seed: 0, exports: [], subjects },
      { signal, onRecord: () => {}, isFinished: () => true },
    );
  } finally {
    removeScratchFolder(dir);
  }
}
