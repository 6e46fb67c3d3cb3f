import { readTextFile } from "../../../files/read-text-file.ts";
import type { KataLevel } from "../../../model/kata-manifest.ts";
import type { KataPaths } from "../../../model/kata.ts";
import { languageOf } from "../../../model/language.ts";
import { pythonProse } from "../../../model/python-prose.ts";
import { readPythonInterface } from "../python-paths.ts";

/**
 * A kata's levels; most have none. Indexing validated the manifest, so the schema is not loaded.
 */
export function readLevels(paths: KataPaths): readonly KataLevel[] {
  const { levels = [] } = JSON.parse(readTextFile(paths.manifest)) as {
    readonly levels?: readonly (Omit<KataLevel, "methods"> & { methods?: string[] })[];
  };
  return levels.map((level) => ({ methods: [], ...level, task: inTermsOf(paths, level.task) }));
}

function inTermsOf(paths: KataPaths, task: string): string {
  if (languageOf(paths.stub) === "typescript") return task;
  return pythonProse(task, readPythonInterface(paths));
}
