import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import { loadKata } from "../../catalog/catalog.ts";
import { pythonPaths } from "../../catalog/python-paths.ts";
import { measureBudgets } from "../run/measure-budgets.ts";

const folder = makeScratchFolder("printing");
afterAll(() => removeScratchFolder(folder));

const kata = loadKata({ root: PACKAGE_ROOT }, "lru-cache");

/** Each `set` prints an object that throws if it is formatted. */
test.each([
  [
    "lru-cache.ts",
    kata.paths.reference,
    /^ {2}set\(.*\n/m,
    `console.log("%s", { toString() { throw new Error("formatted"); } });\n`,
  ],
  [
    "lru_cache.py",
    pythonPaths(kata.paths).reference,
    /^ {4}def set\(.*\n/m,
    `        import logging; print(LOUD); logging.getLogger("a").error("%s", LOUD)\n`,
  ],
])(
  "what %s prints is noted, but not formatted, in a budget",
  async (name, reference, method, line) => {
    const loud = name.endsWith(".py")
      ? `LOUD = type("Loud", (), {"__str__": lambda _: 1 / 0})()\n`
      : "";
    const file = join(folder, name);
    writeFileSync(file, readFileSync(reference, "utf8").replace(method, `$&${line}`) + loud);
    const { measured, prints, process } = await measureBudgets(kata, file, "time", {
      only: ["churn"],
      isFirstLook: true,
    });
    expect([[...measured.keys()], prints, process.output]).toEqual([["churn"], true, ""]);
  },
  120_000,
);
