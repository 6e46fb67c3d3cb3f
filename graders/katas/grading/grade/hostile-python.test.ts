import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../files/scratch-folder.ts";
import { attemptThatRuns, HOSTILE_PYTHON } from "../../../fixtures/hostile-python.ts";
import { loadKataAt } from "../../catalog/catalog.ts";
import { gradeAttempt } from "./grade-attempt.ts";

const kata = loadKataAt(PACKAGE_ROOT, { chapter: "caching", slug: "lru-cache" });
const dir = makeScratchFolder("hostile-python");
afterAll(() => removeScratchFolder(dir));

test.each(Object.entries(HOSTILE_PYTHON))(
  "Python gets a named failure for %s",
  async (_, { code, reason, says }) => {
    const file = join(dir, "lru_cache.py");
    writeFileSync(file, attemptThatRuns(code));
    const report = await gradeAttempt({ kata, file, budget: false, only: "any-capacity" });
    const { detail, denials, typeProblems, properties } = report;
    expect(
      JSON.stringify([
        detail,
        denials,
        typeProblems,
        properties.map((it) => [it.failure?.actual, it.failure?.traceback]),
      ]),
    ).toContain(says);
    expect(report).toMatchObject({ reason, score: { points: 0 } });
  },
);
