import { spawnSync } from "node:child_process";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { EXIT } from "../../../graders/model/exit-code.ts";

export type Result = "passed" | "failed" | "not measured" | "out of time";

/** Runs `kata author verify` without its cache, which a contributor could have committed. */
export function verifyFresh(args: readonly string[], base?: string, timeoutMs?: number): Result {
  const baseArgs = base === undefined ? [] : ["--base", base];
  const { status, error } = spawnSync(
    process.execPath,
    [BUILT.main, "author", "verify", "--fresh", ...baseArgs, ...args],
    // On SIGINT, kata stops its workers and removes their files.
    { cwd: PACKAGE_ROOT, stdio: "inherit", timeout: timeoutMs, killSignal: "SIGINT" },
  );
  if (status === EXIT.ok) return "passed";
  if (status === EXIT.inconclusive) return "not measured";
  const isLate = error !== undefined && "code" in error && error.code === "ETIMEDOUT";
  return isLate && status !== EXIT.failed ? "out of time" : "failed";
}
