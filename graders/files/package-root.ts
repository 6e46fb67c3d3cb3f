import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { canonicalPath } from "./canonical-path.ts";
import { foldersUpward } from "./folders-upward.ts";

/** The folder that holds katas/, solutions/ and spec/: this package, wherever it is installed. */
export const PACKAGE_ROOT: string = findPackageRoot(dirname(fileURLToPath(import.meta.url)));

/** The nearest folder with a package.json. @throws Error if there is none */
export function findPackageRoot(from: string): string {
  const root = foldersUpward(from).find((dir) => existsSync(join(dir, "package.json")));
  if (root !== undefined) return canonicalPath(root);
  throw new Error(`kata's package.json is not in ${from} or above it. Install kata again.`);
}
