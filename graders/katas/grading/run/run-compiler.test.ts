import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { makeScratchFolder } from "../../../files/scratch-folder.ts";
import { left, running } from "../../../fixtures/processes.ts";
import { COMPILER_LIMITS, runCompiler } from "./run-compiler.ts";

/** A file that keeps the compiler busy for minutes, during which it ignores SIGTERM. */
function endlessCheck() {
  const dir = makeScratchFolder("compiler");
  const file = join(dir, "deep.ts");
  writeFileSync(file, `export const d = ${"[".repeat(20_000)}${"]".repeat(20_000)}`);
  return { dir, file, args: ["--noEmit", file] };
}

const started = (file: string) =>
  expect.poll(() => running(`tsc\0--noEmit\0${file}`).length, { timeout: 30_000 }).toBe(3);

describe.skipIf(process.platform !== "linux")("the compiler is killed (Linux)", () => {
  test.each([
    [{ timeMs: 500 }, "0.5 s"],
    [{ memoryMb: 10 }, "10 MB"],
  ])("at its limit %j", async (limit, exceeded) => {
    const { dir, file, args } = endlessCheck();
    const limits = { ...COMPILER_LIMITS, ...limit };
    expect(await runCompiler(args, dir, undefined, limits)).toEqual({ exceeded });
    expect(await left(file)).toEqual([]);
  });

  test("when the grade is interrupted", async () => {
    const { dir, file, args } = endlessCheck();
    const interrupt = new AbortController();
    const checking = runCompiler(args, dir, interrupt.signal);
    await started(file);
    interrupt.abort();
    await expect(checking).rejects.toThrow("aborted");
    expect(await left(file)).toEqual([]);
  });

  test("when the grader is killed with -9", async () => {
    const { dir, file, args } = endlessCheck();
    const built = pathToFileURL(
      join(PACKAGE_ROOT, "dist/graders/katas/grading/run/run-compiler.js"),
    );
    const script = `import("${built.href}").then((it) => it.runCompiler(${JSON.stringify(args)}, "."))`;
    const grader = spawn(process.execPath, ["--eval", script], { cwd: dir, stdio: "ignore" });
    await started(file);
    grader.kill("SIGKILL");
    expect(await left(file)).toEqual([]);
  });
});
