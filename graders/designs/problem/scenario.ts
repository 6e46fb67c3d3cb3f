import { z } from "zod";
import { Amount, Id, Text } from "./fields.ts";

/* The tests that execute a design's statements. They name no table, so they fit every design. */

const Scalar = z.union([z.string(), z.number()]);
const InputValue = z.union([Scalar, z.array(Scalar).min(1).max(5)]);

/** A value that a request is given, like a parameter in a stub's signature. */
export const Input = z
  .strictObject({
    /** What it is, as a noun phrase: "the seat that the fan picked". */
    is: Text,
    /** `{caller}` stands for the caller's name, and `{call}` for a number that differs between calls. */
    value: InputValue.optional(),
    /** A number or a duration in seconds, computed from the problem's numbers. */
    formula: Amount.optional(),
    /** The input that holds one item of this list. A call that sets only that one gets a list of one. */
    listOf: Id.optional(),
    /** The request whose response gives this value to the caller. That request may choose another value. */
    returnedBy: Id.optional(),
  })
  .refine((it) => [it.value, it.formula, it.listOf].filter((x) => x !== undefined).length === 1, {
    error: "must have one of value, formula and listOf",
  });
export type Input = z.infer<typeof Input>;

export const Signature = z.strictObject({
  inputs: z.array(Id).min(1),
  /** What the caller is told, such as "Seat held" and "Seat taken". */
  success: Text,
  refusal: Text,
  /** The request that must have succeeded for the same caller. Otherwise a scenario leaves this call out. */
  follows: Id.optional(),
});
export type Signature = z.infer<typeof Signature>;

/** What all scenarios of a problem share. */
export const ScenarioSetup = z.strictObject({
  inputs: z.record(Id, Input),
  requests: z.record(Id, Signature),
  /** The starting state in words. The user states it as rows. */
  start: Text,
  /** The inputs that identify a starting row. A scenario gets one row for each value that its calls use. */
  rowsFor: z.array(Id).min(1),
});
export type ScenarioSetup = z.infer<typeof ScenarioSetup>;

export const ScenarioCall = z.strictObject({
  call: Id,
  by: Text,
  with: z.record(Id, InputValue).optional(),
  /** Whether the server may crash after any statement of this call. */
  mayCrash: z.literal(true).optional(),
});
export type ScenarioCall = z.infer<typeof ScenarioCall>;

export const Wait = z.strictObject({ wait: Amount });
export const JobsRun = z.strictObject({ jobs: z.literal(true) });

/** A call, a clock jump during which the design's jobs run on their timers, or a run of every job now. */
export const ScenarioEvent = z.union([ScenarioCall, Wait, JobsRun]);
export type ScenarioEvent = z.infer<typeof ScenarioEvent>;

export const Race = z.strictObject({
  race: z.array(z.array(ScenarioEvent).min(1).max(6)).min(2).max(3),
});

export const CountedCalls = z.strictObject({ call: Id.optional(), by: Text.optional() });

const Observation = {
  /** `lostPayments` are calls that were refused, although the provider has kept their money. */
  count: z.enum(["successes", "lostPayments"]).default("successes"),
  /** The calls that count. By default, all do. */
  of: z.array(CountedCalls).default([{}]),
  /** What happened instead of the expected outcome: "Both get it". */
  got: Text,
};

export const Never = z.strictObject({ ...Observation, above: z.int().nonnegative() });
export const Must = z.strictObject({ ...Observation, atLeast: z.int().positive() });
export type Expectation = z.infer<typeof Never> | z.infer<typeof Must>;

export const Scenario = z.strictObject({
  id: Id,
  story: Text,
  expected: Text,
  /** An input, such as a list. The scenario runs only on designs that use it. */
  onlyWith: Id.optional(),
  /** What happens, in order. The threads of a `race` run in every interleaving. */
  steps: z
    .array(z.union([ScenarioEvent, Race]))
    .min(1)
    .max(20),
  never: z.array(Never).default([]),
  must: z.array(Must).default([]),
});
export type Scenario = z.infer<typeof Scenario>;

/** Without `must`, a design that refuses every call would pass. */
export const Scenarios = z
  .array(Scenario)
  .max(10)
  .refine((all) => all.some((it) => it.never.length > 0) && all.some((it) => it.must.length > 0), {
    error: "must say what must never happen, and what must happen",
  });
