import { expect, test } from "vitest";
import { chooseIterations, warmUp } from "./measure-workload.ts";

/** Calls that advance a fake clock by the given number of ms each. */
function fakeCalls(ms: { attempt: number; reference: number }) {
  let nowMs = 0;
  const made = { attempt: 0, reference: 0 };
  const call = (side: keyof typeof made) => (): void => {
    made[side] += 1;
    nowMs += ms[side];
  };
  const calls = { attempt: call("attempt"), reference: call("reference") };
  return { calls, made, clock: () => nowMs };
}

test("a slow side leaves the fast side enough time to be compiled", () => {
  const { calls, made, clock } = fakeCalls({ attempt: 5, reference: 0.0625 });
  const fastest = warmUp(calls, 40, clock);
  // Half of 40 ms each.
  expect(made).toEqual({ attempt: 4, reference: 320 });
  expect(fastest).toEqual({ attempt: 5, reference: 0.0625 });
});

test("a side that takes longer than the whole warm-up is called once", () => {
  const { calls, made, clock } = fakeCalls({ attempt: 30, reference: 1 });
  warmUp(calls, 20, clock);
  expect(made).toEqual({ attempt: 1, reference: 10 });
});

// Each side of a block should last 2 ms; a much slower attempt may take 20 ms.
test.each([
  ["equally fast sides", { attempt: 0.1, reference: 0.1 }, { attempt: 20, reference: 20 }],
  ["a slower attempt", { attempt: 1, reference: 0.25 }, { attempt: 8, reference: 8 }],
  [
    "an attempt that fits exactly one call",
    { attempt: 20, reference: 0.1 },
    { attempt: 1, reference: 1 },
  ],
  [
    "an attempt whose call exceeds the block limit",
    { attempt: 130, reference: 2.5 },
    { attempt: 1, reference: 8 },
  ],
  ["two long calls", { attempt: 130, reference: 100 }, { attempt: 1, reference: 1 }],
  ["no time at all", { attempt: 1e-6, reference: 1e-6 }, { attempt: 10_000, reference: 10_000 }],
])("calls in a block: %s", (_, fastest, expected) => {
  expect(chooseIterations(fastest)).toEqual(expected);
});
