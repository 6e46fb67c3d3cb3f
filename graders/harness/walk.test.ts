import fc from "fast-check";
import { expect, test } from "vitest";
import { judge, meta } from "../fixtures/judge-property.ts";
import type { Check } from "./check.ts";
import { equal } from "./violation.ts";
import { reportingPaths } from "./walk.ts";

const styles: [string, (judge: (n: number) => void) => (check: Check) => void][] = [
  [
    "a property",
    (it) => (check) => check.property("p", { ...meta, examples: [1, 2] }, fc.nat(1_000), it),
  ],
  ["an async one", (it) => (check) => check.property("p", meta, fc.nat(1_000), async (n) => it(n))],
  [
    "a rare input",
    (it) => (check) => check.property("p", { ...meta, once: [fc.nat()] }, fc.nat(9), it),
  ],
  ["a table", (it) => (check) => check.vector("p", meta, [1, 100, 200], it)],
];

test.each(styles)(
  "the replay of %s runs one input, even after the bug is fixed",
  async (_, style) => {
    const { seed, path = "" } = await judge(style((n) => equal(n < 100, true, "")));
    const seen: number[] = [];
    const again = await judge(
      style((n) => void seen.push(n)),
      { replay: { seed, path } },
    );
    expect([again.outcome, again.runs, seen]).toEqual(["held", 1, [100]]);
    for (const nowhere of ["5:999", "5:999:0"]) {
      expect(
        await judge(
          style(() => {}),
          { replay: { seed, path: nowhere } },
        ),
      ).toMatchObject({ runs: 0 });
    }
  },
);

test("the reported paths match fast-check's, across skips and shrinking", () => {
  const inputs = new Map<string, number>();
  let last = "";
  const guard = reportingPaths(
    (body) => body(),
    "0",
    (path) => (last = path),
  );
  const property = fc.property(fc.nat(1_000), (n) =>
    guard(() => {
      inputs.set(last, n);
      fc.pre(n % 3 !== 0);
      equal(n < 900, true, "");
    }, n),
  );
  const { counterexample, counterexamplePath } = fc.check(property, { seed: 3 });
  expect(counterexamplePath).toContain(":");
  expect([inputs.get(counterexamplePath ?? "")]).toEqual(counterexample);
});
