import { basename } from "node:path";
import { readTextFile } from "../../../files/read-text-file.ts";
import type { KataPaths } from "../../../model/kata.ts";
import { languageOf } from "../../../model/language.ts";
import type { PythonJob } from "../../../model/python-job.ts";
import { pythonModuleName } from "../../../model/python-names.ts";
import { readPythonInterface } from "../../catalog/python-paths.ts";
import { isStaticCheckEnabled } from "./sandbox.ts";

/** What a worker needs for these subjects, if they are written in Python. */
export function pythonJob(
  paths: KataPaths,
  files: readonly string[],
  replaced?: ReadonlyMap<string, string>,
): PythonJob | undefined {
  if (!files.some((file) => languageOf(file) === "python")) return undefined;
  const described = readPythonInterface(paths);
  const read = (file: string): string => replaced?.get(file) ?? readTextFile(file);
  return {
    interface: described,
    moduleName: pythonModuleName(basename(paths.kataDir)),
    sources: Object.fromEntries(files.map((file) => [file, read(file)])),
    sharesData: !("Infra" in described.types || "NodeContext" in described.types),
    refusesForbiddenUses: isStaticCheckEnabled(),
  };
}
