import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readTextFile } from "../../../files/read-text-file.ts";
import { languageOf } from "../../../model/language.ts";
import { exampleTestsFor } from "../../catalog/example-tests.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import type { Kata } from "../../../model/kata.ts";
import type { Subject } from "../../../model/subject.ts";
import { pythonPaths } from "../../catalog/python-paths.ts";
import { containSpec, type SpecEnd } from "./contain-spec.ts";

/**
 * Runs a kata's example tests in one contained process, as one suite per subject, named after it.
 */
export async function runExamples(
  { slug, paths }: Kata,
  subjects: readonly Subject[],
  signal: AbortSignal,
  testsFor: (module: string) => string = (module) =>
    languageOf(module) === "python"
      ? readTextFile(pythonPaths(paths).examples)
      : exampleTestsFor(paths, module),
  limitMs?: number,
): Promise<SpecEnd> {
  const dir = makeScratchFolder("examples");
  try {
    const isPython = subjects.some(({ file }) => languageOf(file) === "python");
    const spec = join(dir, isPython ? "test_examples.py" : "all.test.ts");
    writeFileSync(
      spec,
      isPython ? testsFor(subjects[0]!.file) : writeSuites(dir, subjects, testsFor),
    );
    return await containSpec(
      { paths: { ...paths, spec } },
      { slug, seed: 0, exports: [], subjects },
      { signal, limitMs, onRecord: () => {} },
    );
  } finally {
    removeScratchFolder(dir);
  }
}

/** Writes a test file for each subject, and returns the code that imports them all. */
function writeSuites(
  dir: string,
  subjects: readonly Subject[],
  testsFor: (module: string) => string,
): string {
  const suites = subjects.map(({ name, file }, index) => {
    writeFileSync(join(dir, `${index}.ts`), testsFor(file));
    return `describe(${JSON.stringify(name)}, () => import("./${index}.ts"));`;
  });
  return ['import { describe } from "vitest";', ...suites].join("\n");
}
