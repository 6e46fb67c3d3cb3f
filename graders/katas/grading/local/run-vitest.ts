import { once } from "node:events";
import { basename, dirname, join } from "node:path";
import { BUILT, dependencyDir } from "../../catalog/paths.ts";
import { canonicalPath } from "../../../files/canonical-path.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import { type Confinement, spawnConfined } from "../run/spawn-confined.ts";
import { LOCAL_RUN, type LocalRun } from "./local-run.ts";

const SHOW_CURSOR = "\u001B[?25h";

export interface VitestOptions extends Confinement {
  /** Command-line arguments for vitest. */
  readonly args: readonly string[];
  readonly color: boolean;
  readonly signal: AbortSignal;
}

/** Runs kata's copy of vitest in this terminal, and resolves to whether the tests passed. */
export async function runVitest(
  run: LocalRun,
  { args, env, stateFolder, color, signal }: VitestOptions,
): Promise<boolean> {
  const vitest = join(dependencyDir("vitest"), "vitest.mjs");
  const config = ["--config", BUILT.vitestConfig, "--configLoader", "native"];
  const cwd = canonicalPath(dirname(run.file));
  const file = join(cwd, basename(run.file));
  const scratch = makeScratchFolder("tests");
  // Tests may write snapshots. A file to debug can be in any folder, such as the home folder.
  const writable = run.debug === undefined ? [cwd] : [];
  try {
    const child = spawnConfined(
      [vitest, ...args, ...config],
      {
        ...(!color && { NO_COLOR: "1" }),
        // vitest saves a token there, or else in the attempt's folder, and the sandbox may allow neither.
        XDG_DATA_HOME: scratch,
        [LOCAL_RUN]: JSON.stringify({ ...run, file }),
      },
      { env, stateFolder, scratch, writable, cwd, stdio: "inherit" },
    );
    signal.addEventListener("abort", () => child.kill(), { once: true });
    await once(child, "exit");
    // When bubblewrap is stopped it kills vitest, which has hidden the cursor.
    if (child.signalCode !== null && process.stdout.isTTY) process.stdout.write(SHOW_CURSOR);
    return child.exitCode === 0;
  } finally {
    removeScratchFolder(scratch);
  }
}
