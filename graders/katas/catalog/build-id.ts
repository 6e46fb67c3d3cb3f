import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { packageVersion } from "./paths.ts";

export const BUILD_ID_FILE: string = join(PACKAGE_ROOT, "dist/build-id");

/**
 * Identifies the running code in the keys of caches, also in a clone that has pulled changes within one version. The
 * static site has only the version.
 */
export function buildId(): string {
  return existsSync(BUILD_ID_FILE) ? readFileSync(BUILD_ID_FILE, "utf8") : packageVersion();
}
