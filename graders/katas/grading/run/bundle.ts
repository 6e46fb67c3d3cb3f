import { mkdir } from "node:fs/promises";
import { dirname, isAbsolute, join } from "node:path";
import { type InputOptions, type Plugin, rolldown } from "rolldown";
import { BUILT, kataModules } from "../../catalog/paths.ts";
import { canonicalPath, isInside } from "../../../files/canonical-path.ts";

export interface BundleEntry<Name extends string = string> {
  readonly name: Name;
  readonly file: string;
}

/** The folders that may be bundled, besides what our own graders import. */
type AllowedFolders = readonly string[];

/** The compiled graders. Importing them has no side effects. */
const GRADERS = dirname(dirname(BUILT.harness));

/**
 * Bundles each entry into a self-contained JavaScript module, `<outDir>/<name>.mjs`, so that no
 * test runner's transform is in the timed path. Entries share nothing: the same file under two
 * names gives two distinct sets of functions. Only kata/kit and kata/harness may come from outside
 * the `within` folders, because an import could name any file on this machine.
 */
export async function bundle<Name extends string>(
  entries: readonly BundleEntry<Name>[],
  within: AllowedFolders,
  outDir: string,
): Promise<Record<Name, string>> {
  await mkdir(outDir, { recursive: true });
  const bundled: Partial<Record<Name, string>> = {};
  // Sequential, so that after a failure nothing keeps writing to a folder that is being removed.
  for (const entry of entries) bundled[entry.name] = await bundleOne(entry, within, outDir);
  return bundled as Record<Name, string>;
}

async function bundleOne(
  { name, file }: BundleEntry,
  within: AllowedFolders,
  outDir: string,
): Promise<string> {
  const output = join(outDir, `${name}.mjs`);
  const build = await rolldown({
    ...bundlerOptions(),
    input: canonicalPath(file),
    plugins: [bundleFence(within)],
    // A bench needs a file or two of the harness. Reading the rest would take most of the time.
    experimental: { lazyBarrel: true },
  });
  try {
    await build.write({ file: output, format: "esm", codeSplitting: false });
  } finally {
    await build.close();
  }
  return output;
}

/** The settings of every bundle, also of those that the build makes. */
export function bundlerOptions(): InputOptions {
  return {
    platform: "node",
    tsconfig: false,
    logLevel: "silent",
    resolve: { alias: kataModules() },
    // Importing the harness from a bench must not pull in the test runner.
    external: ["vitest", "fast-check"],
    treeshake: { moduleSideEffects: (id) => isAbsolute(id) && !isInside(GRADERS, id) },
  };
}

/** Rejects imports from outside the kata, and of files other than JavaScript or TypeScript. */
function bundleFence(within: AllowedFolders): Plugin {
  const isServed = (file: string): boolean =>
    isAbsolute(file) && within.some((folder) => isInside(folder, file));
  return {
    name: "kata:bundle-fence",
    async resolveId(source, importer) {
      if (importer === undefined || !isServed(importer)) return null;
      const found = await this.resolve(source, importer, { skipSelf: true });
      if (found === null || found.external !== false) return found;
      if (!isAbsolute(found.id)) return found; // A data URL, or one of rolldown's virtual modules.
      if (isInside(GRADERS, found.id)) return found;
      const isCode = /\.[cm]?[jt]s$/.test(found.id);
      if (isServed(found.id) && isCode) return found;
      throw new Error(`${source} is not part of this kata`);
    },
  };
}
