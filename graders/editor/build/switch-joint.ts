import type { Test, TestGroup } from "../../designs/syntax/writer/written-tests.ts";

/**
 * Switches the "and" or "or" in front of `right`. Only its two neighbors are joined anew, so that the tests of
 * the row's key still hold: `k and a and b` becomes `k and (a or b)`.
 */
export function switchJoint(
  tests: readonly Test[],
  right: Test,
  joint: TestGroup["joint"] = "and",
): Test[] {
  const at = tests.indexOf(right);
  if (at > 0) {
    const pair = tests.slice(at - 1, at + 1);
    return tests.toSpliced(at - 1, 2, { joint: joint === "and" ? "or" : "and", tests: pair });
  }
  return tests.flatMap((it) => {
    if (!("joint" in it)) return it;
    const own = switchJoint(it.tests, right, it.joint);
    return own.length > 1 ? { ...it, tests: own } : own;
  });
}
