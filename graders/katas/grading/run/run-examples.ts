import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { exampleTestsFor } from "../../catalog/example-tests.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import type { Kata } from "../../../model/kata.ts";
import type { Subject } from "../../../model/subject.ts";
import { containSpec, type SpecEnd } from "./contain-spec.ts";

/**
 * Runs a kata's example tests in one contained process, as one suite per subject, named after it.
 */
export async function runExamples(
  { slug, paths }: Kata,
  subjects: readonly Subject[],
  signal: AbortSignal,
  testsFor: (module: string) => string = (module) => exampleTestsFor(paths, module),
): Promise<SpecEnd> {
  const dir = makeScratchFolder("examples");
  try {
    const suites = subjects.map(({ name, file }, index) => {
      writeFileSync(join(dir, `${index}.ts`), testsFor(file));
      return `describe(${JSON.stringify(name)}, () => import("./${index}.ts"));`;
    });
    const spec = join(dir, "all.test.ts");
    writeFileSync(spec, ['import { describe } from "vitest";', ...suites].join("\n"));
    return await containSpec(
      { paths: { ...paths, spec } },
      { slug, seed: 0, exports: [], subjects },
      { signal, onRecord: () => {} },
    );
  } finally {
    removeScratchFolder(dir);
  }
}
