import { spawn, type ChildProcess } from "node:child_process";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { spawnablePath } from "../../../files/spawnable-path.ts";
import { MAX_BYTES, MAX_SECONDS } from "../../../model/input-limits.ts";
import { KataError } from "../../../model/kata-error.ts";
import { schedulingOf, startDeadline } from "./deadline.ts";
import { watchMemory } from "./memory-watch.ts";

export const COMPILER_LIMITS = {
  timeMs: MAX_SECONDS.typeCheck * 1_000,
  memoryMb: MAX_BYTES.typeCheckMemory / 2 ** 20,
};
/** A report shows the first few errors only. */
const MAX_OUTPUT_CHARACTERS = 16 * 1024 * 1024;

/**
 * A busy compiler ignores every signal but SIGKILL, and a grader that was killed cannot send one.
 * So a shell runs the compiler and kills it when stdin closes, whether the grader closed it or
 * died.
 */
const TETHER = `exec 3<&0; "$@" & job=$!
(read _ <&3; kill -9 $job) >/dev/null 2>&1 & guard=$!
wait $job 2>/dev/null; code=$?; kill $guard 2>/dev/null; wait $guard 2>/dev/null; exit $code`;

/** What the compiler printed, or the limit at which it was killed. */
export type CompilerEnd = { readonly output: string } | { readonly exceeded: string };

/**
 * Runs the TypeScript compiler. It is killed at its limits, on abort, or when this process dies.
 * @throws KataError `too-busy`; Error if it was aborted or crashed.
 */
export function runCompiler(
  args: readonly string[],
  cwd: string,
  signal?: AbortSignal,
  { timeMs, memoryMb }: Record<keyof typeof COMPILER_LIMITS, number> = COMPILER_LIMITS,
): Promise<CompilerEnd> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const { child, kill } = spawnTethered(compiler(), args, cwd);
    let output = "";
    let stoppedFor: CompilerEnd | Error | undefined;
    const stop = (why: CompilerEnd | Error): void => {
      stoppedFor ??= why;
      kill();
    };
    const abort = (): void => stop(new Error("the type check was aborted"));
    signal?.addEventListener("abort", abort);
    const cancelDeadline = startDeadline(timeMs, schedulingOf(child.pid), (how) =>
      stop(how === "starved" ? new KataError("too-busy") : { exceeded: `${timeMs / 1_000} s` }),
    );
    const stopMemoryWatch = watchMemory(child.pid, memoryMb, () =>
      stop({ exceeded: `${memoryMb} MB` }),
    );
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding("utf8").on("data", (text: string) => {
        if (output.length < MAX_OUTPUT_CHARACTERS) output += text;
      });
    }
    child.on("error", stop).on("close", (code, exitSignal) => {
      signal?.removeEventListener("abort", abort);
      cancelDeadline();
      stopMemoryWatch();
      // The compiler exits with 1 or 2 when it finds errors. Any other nonzero code is a crash.
      const hasAnswered = code === 0 || code === 1 || code === 2;
      const failure = `the compiler ended with ${exitSignal ?? `code ${code}`} ${output.slice(0, 200)}`;
      const end = stoppedFor ?? (hasAnswered ? { output } : new Error(failure.trim()));
      if (end instanceof Error) reject(end);
      else resolve(end);
    });
  });
}

function spawnTethered(
  command: string,
  args: readonly string[],
  cwd: string,
): { child: ChildProcess; kill: () => void } {
  if (process.platform === "win32") {
    // On Windows, Node's children are killed along with it.
    const child = spawn(command, args, { cwd, windowsHide: true });
    return { child, kill: () => child.kill("SIGKILL") };
  }
  // In its own process group: Ctrl-C must not kill the shell before the shell kills the compiler.
  const child = spawn("/bin/sh", ["-c", TETHER, "sh", command, ...args], { cwd, detached: true });
  return { child, kill: () => child.stdin.destroy() };
}

/** The native compiler's path. kata depends on the package for each platform, without their launcher. */
function compiler(): string {
  const name = `@typescript/typescript-${process.platform}-${process.arch}`;
  try {
    const manifest = createRequire(import.meta.url).resolve(`${name}/package.json`);
    const program = process.platform === "win32" ? "tsc.exe" : "tsc";
    return spawnablePath(join(dirname(manifest), "lib", program));
  } catch (cause) {
    throw new Error(`${name} is not installed; install kata again on this machine`, { cause });
  }
}
