/** Scenarios for `saga-orchestrator`. */
import fc from "fast-check";
import { awkward, inSwarm } from "kata/harness";
import type { Attempt, Fault, Scenario } from "./scenario.ts";

const NAMES = ["reserve", "charge", "ship", "notify"];
export const ANY: Attempt[] = [
  "succeeds",
  "succeeds",
  "succeeds",
  "is refused",
  "times out",
  "times out after its effect",
];

export function scenarios(
  attempts: Attempt[],
  undoFailures: number[],
  more: Partial<Record<keyof Scenario, fc.Arbitrary<unknown>>> = {},
): fc.Arbitrary<Scenario> {
  const step = fc.record({
    attempts: fc.array(fc.constantFrom(...attempts), { minLength: 1, maxLength: 3 }),
    undoFailures: fc.constantFrom(...undoFailures),
  });
  return fc.record({
    maxAttempts: inSwarm(fc.constantFrom(1, 2, 3), fc.integer({ min: 1, max: 9 })),
    backoffMs: inSwarm(fc.constantFrom(100, 1), awkward.timeMs(1, 60_000)),
    steps: fc
      .array(step, { minLength: 1, maxLength: 4, size: "max" })
      .map((list) => list.map((one, i) => ({ name: NAMES[i]!, ...one }))),
    sagas: fc.constant(["order-1"]),
    ...more,
  }) as fc.Arbitrary<Scenario>;
}

export function faults(kinds: Fault["kind"][], lastCall: number): fc.Arbitrary<Fault[]> {
  const atCall = fc.constantFrom(...Array.from({ length: lastCall }, (_, i) => i + 1));
  const fault = fc.record({ atCall, kind: fc.constantFrom(...kinds), isAfterEffect: fc.boolean() });
  return fc.array(fault, { minLength: 1, maxLength: 3 });
}

/** Steps that succeed, but for the last. */
function chain(length: number, last: Attempt[], more: Partial<Scenario> = {}): Scenario {
  const steps = Array.from({ length }, (_, i) => ({
    name: NAMES[i] ?? `Step ${i}`,
    attempts: i < length - 1 ? ["succeeds" as const] : last,
    undoFailures: 0,
  }));
  return { maxAttempts: 1, backoffMs: 100, steps, sagas: ["order-1"], ...more };
}

export const lateRefusal = chain(4, ["is refused"]);
export const longOutage = chain(1, [], {
  maxAttempts: 100,
  backoffMs: 60_000,
  steps: [{ name: "charge", attempts: ["times out"], undoFailures: 1_100 }],
});
export const manySagas = chain(1, ["succeeds"], {
  sagas: Array.from({ length: 305 }, (_, i) => `order-${i}`),
  caller: "calls everything twice",
});
export const several = fc.constantFrom(["order-1", "order-2"], ["order-1", "order-2", "Order-1"]);

/** A crash at every call of a saga that would succeed if it went forward again. */
export const everyCrash = Array.from({ length: 30 }, (_, i): fc.Arbitrary<Scenario> =>
  fc.constant(
    chain(3, ["times out after its effect", "succeeds"], {
      faults: [{ atCall: 1 + (i >> 1), kind: "crash", isAfterEffect: i % 2 === 1 }],
    }),
  ),
);

/** The input of "order-2" is 0, and must survive a crash all the same. */
export const falsyInput = chain(2, ["is refused"], {
  sagas: ["order-2"],
  faults: [{ atCall: 4, kind: "crash", isAfterEffect: true }],
});

/** Calls must still join each other after a log error. */
export const joinsAfterError = chain(2, ["succeeds"], {
  caller: "calls everything twice",
  faults: [{ atCall: 4, kind: "append rejects", isAfterEffect: false }],
});

/** Step 10 sorts before step 2, and recovery must not. */
export const longChain: Scenario = chain(13, ["is refused"], {
  faults: [{ atCall: 26, kind: "crash", isAfterEffect: true }],
});
