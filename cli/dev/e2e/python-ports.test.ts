import { spawnSync } from "node:child_process";
import { copyFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { findKatas } from "../../../graders/katas/catalog/catalog.ts";
import { kataPaths } from "../../../graders/katas/catalog/paths.ts";
import { offersPython, pythonPaths } from "../../../graders/katas/catalog/python-paths.ts";
import { pythonModuleName } from "../../../graders/model/python-names.ts";

const TIMEOUT_MS = 300_000;
const hasMypy = spawnSync("mypy", ["--version"]).status === 0;
const hasPython = spawnSync("python3", ["-c", "from typing import TypeAlias"]).status === 0;

let cwd: string;

beforeAll(() => {
  cwd = makeScratchFolder("python-ports");
  const templates = join(PACKAGE_ROOT, "templates/attempt");
  for (const name of readdirSync(templates).filter((it) => it.endsWith(".py")))
    copyFileSync(join(templates, name), join(cwd, name));
  for (const { chapter, slug } of findKatas(PACKAGE_ROOT)) {
    const paths = kataPaths(PACKAGE_ROOT, chapter, slug);
    if (!offersPython(paths)) continue;
    const { reference, stub, examples } = pythonPaths(paths);
    for (const [prefix, file] of Object.entries({ "": reference, stub_: stub, test_: examples }))
      copyFileSync(file, join(cwd, `${prefix}${pythonModuleName(slug)}.py`));
  }
});
afterAll(() => removeScratchFolder(cwd));

test.runIf(hasMypy)("every stub and solution passes mypy --strict", { timeout: TIMEOUT_MS }, () => {
  const args = ["--strict", "--python-version", "3.10", "--exclude", "^test_", "."];
  expect(spawnSync("mypy", args, { cwd, encoding: "utf8" }).stdout).toMatch(/^Success/);
});

test.runIf(hasPython)(
  "the example tests pass in this machine's Python",
  { timeout: TIMEOUT_MS },
  () => {
    const { stderr } = spawnSync("python3", ["-m", "unittest"], { cwd, encoding: "utf8" });
    expect(stderr).toMatch(/Ran [1-9]\d* tests.*\s+OK\s*$/);
  },
);
