import fc from "fast-check";
import { expect, test } from "vitest";
import { judge, meta } from "../../fixtures/judge-property.ts";
import { calm } from "../../kit/sim/calm.ts";
import { callAt } from "../calls.ts";
import { equal } from "../violation.ts";
import { longScripts, longTexts } from "./large.ts";
import { afterPause, hoursApart } from "./late.ts";

const one = <T>(arbitrary: fc.Arbitrary<T>): T => fc.sample(arbitrary, { seed: 1, numRuns: 1 })[0]!;
const timed = fc.constant({ setup: null, steps: [callAt(5, "a"), callAt(7, "b")] });

test.each([1, 2, 3])(
  "each `once` input runs exactly once, after the others (seed %i)",
  async (seed) => {
    const lengths: number[] = [];
    const rare = { ...meta, runs: 2, examples: ["pin"], once: longTexts() };
    await judge(
      (check) => check.property("p", rare, fc.constant(""), (it) => void lengths.push(it.length)),
      { seed },
    );
    expect(lengths).toEqual([3, 0, 0, 65_537, 131_073, 131_073]);
  },
);

test("a long string is shown on one line", async () => {
  const { failure } = await judge((check) =>
    check.property("p", { ...meta, once: longTexts() }, fc.constant(""), (it) =>
      equal(it.length < 1e5, true, ""),
    ),
  );
  expect(failure?.input).toBe('"x…(131072 times)y"');
});

// Uses fast-check directly, because a grade stops shrinking after two seconds, finished or not.
test("a long script reaches a count of 256, and shrinks to the 256 steps that show it", () => {
  const scripts = fc.record({ setup: fc.constant(null), steps: fc.array(fc.nat(1)) });
  const fitsInByte = fc.property(
    longScripts(scripts),
    (it) => it.steps.filter(Boolean).length < 256,
  );
  const { counterexample } = fc.check(fitsInByte, { seed: 1, numRuns: 1 });
  expect(counterexample?.[0].steps).toEqual(Array(256).fill(1));
});

test("a failure late in a long script shows the last 100 steps", async () => {
  const scripts = fc.constant({ setup: null, steps: Array<number>(300).fill(1) });
  const counter = (modulus: number) => () => {
    let count = 0;
    return (step: number) => (count = (count + step) % modulus);
  };
  const { failure } = await judge((check) =>
    check.model("p", meta, scripts, {
      subject: counter(256),
      model: counter(Infinity),
    }),
  );
  expect(failure).toMatchObject({
    what: "step 256: 1",
    expected: "256",
    actual: "0",
    earlierSteps: 156,
  });
  expect(failure?.steps?.[0]).toBe("1 -> 157");
});

test("time keeps advancing through a long script", () => {
  expect(one(longScripts(timed, 5)).steps.map(({ atMs }) => atMs)).toEqual([5, 7, 7, 9, 9]);
});

test("a script repeats after hours, days, and 32 bits of milliseconds", () => {
  const { steps } = one(hoursApart(timed));
  const gaps = steps.slice(1).map(({ atMs }, i) => atMs - steps[i]!.atMs);
  expect(gaps).toEqual([2, 10_800_000, 2, 90_000_000, 2, 2 ** 31, 2, 2 ** 32, 2]);
  expect(steps[2]?.text).toBe("at 10800007 ms: a()");
});

test("a pause delays later operations, later faults and healing", () => {
  const ops = [20, 10].map((at) => ({ at, client: 0, node: 0, req: null }));
  const faults = [15, 25].map((at) => ({ kind: "crash" as const, node: 0, at, for: 1 }));
  expect(
    one(afterPause(fc.constant(calm({ nodes: 3, lengthMs: 100, ops, faults })))),
  ).toMatchObject({
    ops: [{ at: 30_020 }, { at: 10 }],
    faults: [{ at: 15 }, { at: 30_025 }],
    healAt: 30_100,
  });
});
