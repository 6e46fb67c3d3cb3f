import { spawn } from "node:child_process";
import { basename, dirname, join } from "node:path";
import { BUILT, dependencyDir } from "../../catalog/paths.ts";
import { canonicalPath } from "../../../files/canonical-path.ts";
import { LOCAL_RUN, type LocalRun } from "./local-run.ts";

export interface VitestOptions {
  /** Command-line arguments for vitest. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly color: boolean;
  readonly signal: AbortSignal;
}

/** Runs kata's copy of vitest in this terminal, and resolves to whether the tests passed. */
export function runVitest(
  run: LocalRun,
  { args, env, color, signal }: VitestOptions,
): Promise<boolean> {
  const vitest = join(dependencyDir("vitest"), "vitest.mjs");
  const config = ["--config", BUILT.vitestConfig, "--configLoader", "native"];
  const file = join(canonicalPath(dirname(run.file)), basename(run.file));
  const child = spawn(process.execPath, [vitest, ...args, ...config], {
    cwd: dirname(file),
    env: {
      ...env,
      ...(!color && { NO_COLOR: "1" }),
      [LOCAL_RUN]: JSON.stringify({ ...run, file }),
    },
    stdio: "inherit",
  });
  signal.addEventListener("abort", () => child.kill(), { once: true });
  return new Promise((resolve, reject) => {
    child.on("error", reject).on("exit", (code) => resolve(code === 0));
  });
}
