import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../graders/files/index.ts";

/**
 * Call this before reading what the build makes for pages. After an edit in a clone, `npm run build`
 * postpones those steps, and this runs them. An installed package has no postponed steps.
 */
export function finishBuild(): void {
  if (!existsSync(join(PACKAGE_ROOT, "dist/postponed"))) return;
  // Standard output may be carrying JSON.
  execFileSync(process.execPath, ["cli/dev/build/build.mjs", "--postponed"], {
    cwd: PACKAGE_ROOT,
    stdio: ["ignore", "ignore", "inherit"],
  });
}
