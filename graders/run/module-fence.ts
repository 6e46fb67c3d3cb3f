import { dirname, isAbsolute, sep } from "node:path";
import type { Plugin } from "vite";
import { canonicalPath, isInside, pathBelow } from "../catalog/canonical-path.ts";
import { BUILT, PACKAGE_ROOT } from "../catalog/paths.ts";
import type { Kata } from "../model/kata.ts";

/**
 * Refuses to serve a module that is neither the subject's, the spec's nor ours. The worker asks this
 * process for modules, so the walls around the worker do not stop it from asking for the reference;
 * a computed path gets here like any other.
 */
export function moduleFence(
  { root: collection, paths }: Pick<Kata, "root" | "paths">,
  subjectFiles: readonly string[],
): Plugin {
  const ours = [BUILT.harness, BUILT.kit].map((file) => dirname(dirname(file)));
  const served = [
    ...new Set([paths.spec, ...subjectFiles].map((file) => dirname(canonicalPath(file)))),
  ];
  const roots = [PACKAGE_ROOT, collection].map(canonicalPath);
  const isIn = (parents: readonly string[], file: string): boolean =>
    parents.some((folder) => isInside(folder, file));
  return {
    name: "kata:module-fence",
    enforce: "pre",
    // There is one fast-check, the harness's own, whatever is installed beside a pack.
    resolveId(source) {
      if (source !== "fast-check") return null;
      return this.resolve(source, BUILT.harness, { skipSelf: true });
    },
    load(id) {
      const [file = ""] = id.split("?");
      // Virtual modules are vite's and vitest's own.
      if (!isAbsolute(file)) return null;
      const real = canonicalPath(file);
      if (isIn(ours, real) || isDependency(real, roots)) return null;
      if (!isIn(served, real)) throw new Error(`${file} is not part of this attempt`);
      // A style sheet or the like would be compiled here, by code that it may bring along.
      if (!/\.[cm]?[jt]s$/.test(real))
        throw new Error(`${file} is neither TypeScript nor JavaScript`);
      return null;
    },
  };
}

/** A package that we depend on, below our own folder or beside it; no collection of katas is one. */
function isDependency(file: string, roots: readonly string[]): boolean {
  const [rest = file] = roots.flatMap((root) => pathBelow(root, file) ?? []);
  return dirname(rest).split(sep).includes("node_modules");
}
