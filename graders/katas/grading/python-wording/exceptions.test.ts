import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import { loadKata } from "../../catalog/catalog.ts";
import { pythonPaths } from "../../catalog/python-paths.ts";
import { gradeAttempt } from "../grade/grade-attempt.ts";

const dir = makeScratchFolder("python-exceptions");
afterAll(() => removeScratchFolder(dir));

const MESSAGE = "ttlMs is null, an array";

test.each([
  ["cache-aside", "expiry-boundary", "get", "KeyError"],
  ["typeahead", "matches-model", "record", "ValueError"],
  ["message-queue", "group-order", "send", "QueueFullError"],
])(
  "%s (%s) shows the class and message of what %s raises: a %s",
  async (slug, only, method, base) => {
    const kata = loadKata({ root: PACKAGE_ROOT }, slug);
    const solution = readFileSync(pythonPaths(kata.paths).reference, "utf8");
    const raising = solution.replace(
      new RegExp(`( *)(?:async )?def ${method}\\([^]*?:\\n(?=\\1    )(?![^]*def ${method}\\()`),
      `$&$1    raise Boom()\n`,
    );
    const file = join(dir, "attempt.py");
    writeFileSync(
      file,
      `${raising}\nclass Boom(${base}):\n  def __str__(self): return "${MESSAGE}"`,
    );
    const { properties } = await gradeAttempt({ kata, file, budget: false, only });
    const failure = properties.find(({ id }) => id === only)?.failure;
    expect(failure?.actual).toMatch(new RegExp(`^raise[ds] Boom(: ${MESSAGE})?$`));
  },
);
