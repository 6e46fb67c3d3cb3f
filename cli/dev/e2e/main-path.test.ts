import { execFile } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { awkwardFolder } from "./run-cli.ts";

const SCRIPT = join(PACKAGE_ROOT, "dist/cli/dev/main-path/run-main-path.js");

test("the main path works as a Mac has it: a linked temporary folder, no Linux protections", async () => {
  const folder = awkwardFolder();
  const link = join(folder, "..", "var");
  symlinkSync(folder, link);
  const { PATH = "", HOME = "" } = process.env;
  const env = { PATH, HOME, TMPDIR: link, KATA_PROTECTIONS: "permission,no-eval" };
  const run = await new Promise((resolve) => {
    execFile(process.execPath, [SCRIPT], { env }, (error, stdout, stderr) => {
      resolve({ code: error?.code ?? 0, stdout, stderr });
    });
  });
  const stdout: unknown = expect.stringMatching(/^[1-9]\d* passed, 0 failed$/m);
  expect(run).toEqual({ code: 0, stdout, stderr: "" });
}, 300_000);
