import { dirname, isAbsolute, sep } from "node:path";
import type { Plugin } from "vite";
import { importedFamilies } from "../../content/catalog/families.ts";
import { BUILT, PACKAGE_ROOT } from "../../content/catalog/paths.ts";
import { canonicalPath, isInside, pathBelow } from "../../content/files/canonical-path.ts";
import type { Kata } from "../../content/model/kata.ts";

/**
 * Refuses to serve any module that is not the subject's, the spec's or ours. The worker requests
 * modules from this process, so its sandbox does not stop it from requesting the reference.
 * Computed paths are checked here like any other.
 */
export function moduleFence(
  { root: collection, paths }: Pick<Kata, "root" | "paths">,
  subjectFiles: readonly string[],
): Plugin {
  const ours = [BUILT.harness, BUILT.kit].map((file) => dirname(dirname(file)));
  const served = [
    ...new Set([paths.spec, ...subjectFiles].map((file) => dirname(canonicalPath(file)))),
    ...importedFamilies(paths).map(canonicalPath),
  ];
  const roots = [PACKAGE_ROOT, collection].map(canonicalPath);
  const isIn = (parents: readonly string[], file: string): boolean =>
    parents.some((folder) => isInside(folder, file));
  return {
    name: "kata:module-fence",
    enforce: "pre",
    // Always use the harness's fast-check, even if a pack has another one installed.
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
      // A style sheet or similar file would be compiled in this process, possibly by its own code.
      if (!/\.[cm]?[jt]s$/.test(real))
        throw new Error(`${file} is neither TypeScript nor JavaScript`);
      return null;
    },
  };
}

/**
 * Whether a file belongs to a dependency, nested or hoisted. A kata collection never counts as one.
 */
function isDependency(file: string, roots: readonly string[]): boolean {
  const [rest = file] = roots.flatMap((root) => pathBelow(root, file) ?? []);
  return dirname(rest).split(sep).includes("node_modules");
}
