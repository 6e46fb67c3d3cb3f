import { z } from "zod";
import { Amount, Id, Text } from "./fields.ts";

/* The tests that execute a design's statements. They name no table, so they fit every design. */

const Scalar = z.union([z.string(), z.number()]);
const InputValue = z.union([Scalar, z.array(Scalar).min(1).max(5)]);

const InputValues = z.record(Id, InputValue);
const SOURCES = ["value", "formula", "fromStart", "expression", "listOf"] as const;

/** A value that a request is given, like a parameter in a stub's signature. */
export const Input = z
  .strictObject({
    /** What it is, as a noun phrase: "the seat that the fan picked". */
    is: Text,
    /** `{caller}` stands for the caller's name, and `{call}` for a number that differs between calls. */
    value: InputValue.optional(),
    /** A number or a duration in seconds, computed from the problem's numbers. */
    formula: Amount.optional(),
    /** A time, as a formula for the seconds after the start of the run. */
    fromStart: Amount.optional(),
    /** An expression over the clock and other inputs, such as `floor(now() / :windowSeconds)`. */
    expression: Text.optional(),
    /** The input that holds one item of this list. A call that sets only that one gets a list of one. */
    listOf: Id.optional(),
    /** The request whose response gives this value to the caller. That request may choose another value. */
    returnedBy: Id.optional(),
    /** The input whose values fit the same column, as `checkIn` has a value of `night`. */
    sameKindAs: Id.optional(),
  })
  .refine((it) => SOURCES.filter((key) => it[key] !== undefined).length === 1, {
    error: "must have one of value, formula, fromStart, expression and listOf",
  });
export type Input = z.infer<typeof Input>;

export const Signature = z.strictObject({
  inputs: z.array(Id),
  /** What the caller is told, such as "Seat held" and "Seat taken". */
  success: Text,
  refusal: Text,
  /** The request that must have succeeded for the same caller. Otherwise a scenario leaves this call out. */
  follows: Id.optional(),
  /** The effect that its caller must have received, as an accept needs an offer. The call gets that effect's values. */
  answers: Id.optional(),
});
export type Signature = z.infer<typeof Signature>;

/** A step that has an effect outside the stores, such as an offer or a charge. A scenario can count it. */
export const Effect = z.strictObject({
  /** The step's name: `push`, `send`, `call provider` or `work handler`. */
  step: Text,
  /** The requests whose steps count. `job` stands for the background jobs. */
  in: z.array(Id).min(1),
  /** The inputs that say what it is about. */
  carries: z.array(Id).default([]),
  /** What a run shows: "offers {tripId} to {driverId}". */
  text: Text,
});
export type Effect = z.infer<typeof Effect>;

/** What all scenarios of a problem share. */
export const ScenarioSetup = z.strictObject({
  inputs: z.record(Id, Input),
  requests: z.record(Id, Signature),
  /** The inputs that background jobs and delayed steps have. */
  jobInputs: z.array(Id).optional(),
  effects: z.record(Id, Effect).optional(),
  /** The starting state in words. The user states it as rows. */
  start: Text,
  /** The inputs that identify a starting row. A scenario gets one row for each value that its calls use. */
  rowsFor: z.array(Id).min(1),
});
export type ScenarioSetup = z.infer<typeof ScenarioSetup>;

export const ScenarioCall = z.strictObject({
  call: Id,
  by: Text,
  with: InputValues.optional(),
  /** Whether the server may crash after any statement of this call. */
  mayCrash: z.literal(true).optional(),
});
export type ScenarioCall = z.infer<typeof ScenarioCall>;

export const Wait = z.strictObject({ wait: Amount, with: InputValues.optional() });
export const JobsRun = z.strictObject({ jobs: z.literal(true) });

/** A call, a clock jump during which the design's jobs run on their timers, or a run of every job now. */
export const ScenarioEvent = z.union([ScenarioCall, Wait, JobsRun]);
export type ScenarioEvent = z.infer<typeof ScenarioEvent>;

export const Race = z.strictObject({
  race: z.array(z.array(ScenarioEvent).min(1).max(6)).min(2).max(3),
  /** Whether its calls arrive in the same instant, and not a second apart. */
  atOnce: z.literal(true).optional(),
});

export const CountedCalls = z.strictObject({ call: Id.optional(), by: Text.optional() });

export const CountedEffects = z.strictObject({
  effect: Id,
  by: Text.optional(),
  with: InputValues.optional(),
});
export type CountedEffects = z.infer<typeof CountedEffects>;

const Observation = {
  /**
   * `lostPayments` are calls that were refused, although the provider has kept their money. `keptUpdates` are calls that
   * were refused after their update of contested data had committed. `unrecordedEffects` are calls that were
   * refused after the provider had moved money for them, and whose work no other call has finished. `droppedRecords` are
   * calls that went on after such an effect, although a row that records it had hit a duplicate key.
   */
  count: z
    .enum([
      "successes",
      "refusals",
      "lostPayments",
      "keptUpdates",
      "unrecordedEffects",
      "droppedRecords",
    ])
    .default("successes"),
  /** The calls and the effects that count. By default, all calls do. */
  of: z.array(z.union([CountedCalls, CountedEffects])).default([{}]),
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
  /** A request that no user sends. The scenario runs only on designs in which it looks for its own work. */
  onlyIfPolling: Id.optional(),
  /** An input, such as a limit. The test is open until the design uses it. */
  needs: Id.optional(),
  /** Whether it tests a retry. It runs only where the statements allow it, and otherwise the general rules decide. */
  isRetry: z.literal(true).optional(),
  /** The inputs that differ from their usual values in the starting rows, the jobs and all calls. */
  with: InputValues.optional(),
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
