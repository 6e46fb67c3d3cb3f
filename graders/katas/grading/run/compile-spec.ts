import { statSync } from "node:fs";
import { dirname, isAbsolute, resolve } from "node:path";
import { languageOf } from "../../../model/language.ts";
import { importedFamilies } from "../../catalog/families.ts";
import { canonicalPath, pathBelow, withSlashes } from "../../../files/canonical-path.ts";
import { readTextFile } from "../../../files/read-text-file.ts";
import type { KataPaths } from "../../../model/kata.ts";
import type { CompiledModule, SpecCode } from "../../../model/spec-job.ts";
import { exposeNumbers } from "./expose-numbers.ts";
import { exposeVariables } from "./expose-variables.ts";
import { pythonJob } from "./python-job.ts";
import { toJavaScript } from "./to-javascript.ts";

const SYSTEM_IMPORT = /\bfrom\s*["']kata\/harness\/system["']/;

/** Source text by module ID. */
export type Sources = ReadonlyMap<string, string>;

/**
 * Compiles a spec, its subjects and what they import, file by file. This is the module fence: the
 * worker can load nothing else. A subject reaches the code in its own folder. The spec reaches its
 * own folder, its families and the subjects. Files in `replaced` get the given text instead.
 */
export function compileSpec(
  paths: KataPaths,
  subjectFiles: readonly string[],
  replaced: ReadonlyMap<string, string> = new Map(),
): { code: SpecCode; sources: Sources } {
  const sources = new Map([...replaced].map(([file, text]) => [idOf(file), text]));
  const modules: Record<string, CompiledModule> = {};
  const add = (id: string, within: readonly string[]): void => {
    if (id in modules) return;
    const module = compileModule(id, sources, within);
    modules[id] = module;
    if ("imports" in module) for (const each of Object.values(module.imports)) add(each, within);
  };
  const python = pythonJob(paths, subjectFiles, replaced);
  const subjects = Object.fromEntries(
    (python ? [] : subjectFiles).map((file) => [file, idOf(file)]),
  );
  for (const id of Object.values(subjects)) add(id, [dirname(id)]);
  const subjectModules = Object.entries(modules);
  const spec = idOf(paths.spec);
  if (python && languageOf(spec) === "python") {
    const examples = readTextFile(spec);
    return { code: { spec, subjects, modules, python: { ...python, examples } }, sources };
  }
  add(spec, [dirname(spec), ...importedFamilies(paths).map(idOf), ...Object.values(subjects)]);
  for (const [id, module] of isSystemSpec(sources.get(spec)) ? subjectModules : []) {
    if ("error" in module) continue;
    const exposed = exposeVariables(exposeNumbers(sources.get(id)!));
    sources.set(id, exposed);
    modules[id] = { ...module, code: toJavaScript(id, exposed).code };
  }
  return { code: { spec, subjects, modules, ...(python && { python }) }, sources };
}

export function isSystemSpec(source: string | undefined): boolean {
  return SYSTEM_IMPORT.test(source ?? "");
}

function compileModule(
  id: string,
  sources: Map<string, string>,
  within: readonly string[],
): CompiledModule {
  try {
    const source = sources.get(id) ?? readTextFile(id);
    sources.set(id, source);
    const { code, specifiers } = toJavaScript(id, source);
    const imports = specifiers.flatMap((specifier): [string, string][] => {
      const found = findModule(specifier, id);
      const isInside = (place: string): boolean => pathBelow(place, found ?? "") !== undefined;
      return found !== undefined && within.some(isInside) ? [[specifier, found]] : [];
    });
    return { code, imports: Object.fromEntries(imports) };
  } catch (error) {
    return { error: (error as Error).message.trim() };
  }
}

/** Resolves an import to a code file's ID. As in TypeScript, `./a` and `./a.js` may name `./a.ts`. */
function findModule(specifier: string, importer: string): string | undefined {
  if (!specifier.startsWith(".") && !isAbsolute(specifier)) return undefined;
  const path = resolve(dirname(importer), specifier);
  const file = [path, `${path}.ts`, path.replace(/\.[cm]?jsx?$/, ".ts")].find(
    (each) => statSync(each, { throwIfNoEntry: false })?.isFile() === true,
  );
  const id = file === undefined ? "" : idOf(file);
  return /\.m?[jt]s$/.test(id) ? id : undefined;
}

function idOf(file: string): string {
  return withSlashes(canonicalPath(file));
}
