import { spawnSync } from "node:child_process";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { EXIT } from "../../../graders/model/exit-code.ts";

export type Result = "passed" | "failed" | "not measured";

/** Runs `kata author verify` without its cache, which a contributor could have committed. */
export function verifyFresh(args: readonly string[], base?: string): Result {
  const baseArgs = base === undefined ? [] : ["--base", base];
  const { status } = spawnSync(
    process.execPath,
    [BUILT.main, "author", "verify", "--fresh", ...baseArgs, ...args],
    { cwd: PACKAGE_ROOT, stdio: "inherit" },
  );
  if (status === EXIT.ok) return "passed";
  return status === EXIT.inconclusive ? "not measured" : "failed";
}
