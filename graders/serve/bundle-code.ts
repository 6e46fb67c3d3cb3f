import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { stripVTControlCharacters } from "node:util";
import { rolldown, type Plugin } from "rolldown";
import { kataModules } from "../katas/catalog/paths.ts";
import { insertLoopGuards } from "./insert-loop-guards.ts";
import { ServeError, type ServePlan } from "./plan.ts";

const HARNESS = "\0harness";
const LOOP_GUARDS: Plugin = {
  name: "kata:loop-guards",
  transform: (code, id) =>
    /\.[cm]?[jt]s$/.test(id) ? { code: insertLoopGuards(code, id), map: null } : null,
};

/** The URLs of the modules that the instances load. */
export interface Bundles {
  readonly service: string;
  /** Leaves its function in `globalThis.kataSpec`, instead of declaring tests. */
  readonly spec: string;
}

/**
 * Compiles the attempt and the spec into one file each.
 * @throws ServeError `service-does-not-start`
 */
export async function bundleCode({ file, spec, dir }: ServePlan): Promise<Bundles> {
  try {
    return {
      service: await bundleFile(file, join(dir, "service.mjs"), LOOP_GUARDS),
      spec: await bundleFile(spec, join(dir, "spec.mjs")),
    };
  } catch (error) {
    const why = stripVTControlCharacters((error as Error).message).trim();
    throw new ServeError("service-does-not-start", { why });
  }
}

async function bundleFile(input: string, file: string, ...plugins: Plugin[]): Promise<string> {
  const build = await rolldown({
    input,
    tsconfig: false,
    logLevel: "silent",
    plugins: [ourModules(), ...plugins],
  });
  try {
    await build.write({ file, format: "esm", codeSplitting: false, sourcemap: "inline" });
  } finally {
    await build.close();
  }
  return pathToFileURL(file).href;
}

/** Leaves kata's modules out of a bundle, so that a blob is the same thing on both sides. */
function ourModules(): Plugin {
  const urlOf = (name: string): string => {
    const file = kataModules()[name];
    return file === undefined ? import.meta.resolve(name) : pathToFileURL(file).href;
  };
  return {
    name: "kata:our-modules",
    resolveId(id, importer) {
      if (id === "kata/harness" && importer !== HARNESS) return HARNESS;
      return id in kataModules() || id === "fast-check" ? { id: urlOf(id), external: true } : null;
    },
    load: (id) =>
      id === HARNESS
        ? `export * from "kata/harness";
           export function defineSpec(slug, define) { globalThis.kataSpec = define; }`
        : null,
  };
}
