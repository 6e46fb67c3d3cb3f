import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { EXIT } from "../../../graders/model/exit-code.ts";
import { SLUG } from "./attempts.ts";
import { find, gradeInFull, type Steps } from "./main-steps.ts";

const FILE = "lru_cache.py";
const SOLUTION = join(PACKAGE_ROOT, "solutions/caching/lru-cache/solution.py");

/** These switch the attempt to Python, so they come last. */
export const PYTHON_STEPS: Steps = {
  "passing grade in Python"(candidate) {
    candidate.kata([EXIT.ok], "start", SLUG, "--language", "python");
    candidate.save(readFileSync(SOLUTION, "utf8"), FILE);
    candidate.kata([EXIT.ok], "test", SLUG);
    return gradeInFull(candidate);
  },

  "exception in Python"(candidate) {
    candidate.save(rightButInPeek("1 / 0"), FILE);
    return find(/lru_cache\.py.*line \d+/, candidate.kata([EXIT.failed], "grade", SLUG));
  },

  "endless loop in Python"(candidate) {
    candidate.save(rightButInPeek("while True: pass"), FILE);
    const { reason } = candidate.grade([EXIT.failed, EXIT.ungradable]);
    assert.equal(reason, "timed-out");
    return reason;
  },
};

function rightButInPeek(statement: string): string {
  return readFileSync(SOLUTION, "utf8").replace(/def peek\(.*/, `$&\n        ${statement}`);
}
