import { existsSync, readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { shortHash } from "../catalog/hash/short-hash.ts";
import { filesUnder } from "../../files/files-under.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { withSlashes } from "../../files/canonical-path.ts";

/** The engine: every file and folder outside a kata that can change the result of verifying it. */
export const ENGINE: readonly string[] = [
  "cli/terminal/commands/author/verify",
  "cli/dev/build",
  "cli/workspace/packs/prove-katas.ts",
  "graders/files",
  "graders/harness",
  "graders/katas",
  "graders/kit",
  "graders/model",
  "graders/python",
  "katas/RULES.md",
  "package-lock.json",
  "package.json",
  "templates/attempt",
  "tsconfig.build.json",
  "tsconfig.json",
];

/** Written by the build, because an installed package has neither the sources nor the lock file. */
export const ENGINE_HASH_FILE: string = join(PACKAGE_ROOT, "dist/engine-hash");

/** The path is relative to the repository, with slashes. */
export function isEngineFile(path: string): boolean {
  return !path.endsWith(".test.ts") && ENGINE.some((part) => `${path}/`.startsWith(`${part}/`));
}

/** Identifies the running engine in the keys of caches. No score depends on it. */
export function engineHash(): string {
  return readFileSync(ENGINE_HASH_FILE, "utf8");
}

export function hashEngineSources(root: string): string {
  const paths = ENGINE.map((part) => join(root, part))
    .filter(existsSync)
    .flatMap((part) => (statSync(part).isDirectory() ? filesUnder(part) : part))
    .map((file) => withSlashes(relative(root, file)))
    .filter(isEngineFile);
  return shortHash(paths.flatMap((path) => [path, readFileSync(join(root, path))]));
}
