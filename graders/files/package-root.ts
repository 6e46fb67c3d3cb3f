import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { canonicalPath } from "./canonical-path.ts";

/** The folder that holds katas/, solutions/ and spec/: this package, wherever it is installed. */
export const PACKAGE_ROOT: string = findPackageRoot();

function findPackageRoot(): string {
  let dir = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(dir, "package.json"))) dir = dirname(dir);
  return canonicalPath(dir);
}
