import { z } from "zod";
import type { ReferenceCosts } from "./coach-proof.ts";
import type { MutationPlan } from "./mutation.ts";
import { Trace } from "./trace.ts";

/**
 * How one property ended. `violated`: a counterexample broke the rule. `errored`: the subject threw
 * where the rule requires an answer. `too-slow`: stopped between two runs. `timed-out`: killed
 * during a run. `not-run`: the grade ended before it.
 */
export const PROPERTY_OUTCOMES = [
  "held",
  "violated",
  "errored",
  "too-slow",
  "timed-out",
  "not-run",
] as const;

/** A property as the spec declares it, before any subject is loaded. */
export const DeclaredProperty = z.strictObject({
  id: z.string(),
  /** What holds, in one sentence. */
  claim: z.string().optional(),
  /** Rule numbers of the statement. */
  rules: z.array(z.int().min(1)),
  points: z.number().min(0),
  /** It is not about the kata's idea, so its failure blocks nothing. */
  polish: z.boolean().optional(),
  /** The number of runs needed to complete it; for a table, the number of cases. */
  runs: z.int().min(1),
  /** After this long, it is stopped between two runs. */
  limitMs: z.number().min(1),
  /** Whether its inputs are random, so that the seed matters. */
  random: z.boolean(),
  /** Whether its generator adds fixed inputs after the random ones. `runs` does not count them. */
  sweeps: z.boolean().optional(),
  /** The ID of the property that it replaces, when a stable property's meaning had to change. */
  replaces: z.string().optional(),
});
export type DeclaredProperty = z.infer<typeof DeclaredProperty>;

/** The failing input and its result, as formatted by the harness. */
export const Failure = z.strictObject({
  /** What was checked: `has("a") after add("a")`. */
  what: z.string(),
  expected: z.string().optional(),
  actual: z.string().optional(),
  /** The shrunk input, as a JavaScript literal. */
  input: z.string().optional(),
  /** The steps of a script up to the one that broke the rule. */
  steps: z.array(z.string()).optional(),
  /** How many steps came before those. */
  earlierSteps: z.int().optional(),
  /** Where an exception came from. */
  stack: z.string().optional(),
  /** The events that led to it, in a simulated cluster. */
  story: Trace.optional(),
  /** The shrunk cluster scenario as JSON. A replay path cannot reproduce it. */
  scenario: z.string().optional(),
  /** What the subject printed during this input. */
  printed: z.string().optional(),
  /** The later cases that fail too, if the property is polish and has a table of cases. */
  otherCases: z
    .array(
      z
        .strictObject({ what: z.string(), expected: z.string(), actual: z.string() })
        .partial({ expected: true, actual: true }),
    )
    .optional(),
});
export type Failure = z.infer<typeof Failure>;

export const PropertyRecord = z.strictObject({
  t: z.literal("outcome"),
  subject: z.string(),
  id: z.string(),
  outcome: z.enum(["held", "violated", "errored", "too-slow"]),
  runs: z.int().min(0),
  shrinks: z.int().min(0),
  ms: z.number(),
  seed: z.int(),
  /** fast-check's path to the counterexample, or the row of a table; replays it together with the seed. */
  path: z.string().optional(),
  /** The subject was too slow to finish shrinking, so the failure's size depends on the machine. */
  cutShort: z.boolean().optional(),
  failure: Failure.optional(),
});
export type PropertyRecord = z.infer<typeof PropertyRecord>;

/** One line of the private channel between a spec worker and the grader. */
export const SpecRecord = z.discriminatedUnion("t", [
  z.strictObject({
    t: z.literal("declared"),
    slug: z.string(),
    properties: z.array(DeclaredProperty),
    /** The CPU time that the spec adds: from loading the harness to declaring the properties. */
    importMs: z.number(),
  }),
  z.strictObject({ t: z.literal("loading"), subject: z.string() }),
  z.strictObject({ t: z.literal("loaded"), subject: z.string() }),
  z.strictObject({
    t: z.literal("load-failed"),
    subject: z.string(),
    missing: z.array(z.string()),
    message: z.string(),
    stack: z.string().optional(),
  }),
  z.strictObject({ t: z.literal("started"), subject: z.string(), id: z.string() }),
  /** A counterexample was found. Shrinking has its own deadline, which each such record renews. */
  z.strictObject({ t: z.literal("shrinking"), subject: z.string(), id: z.string() }),
  PropertyRecord,
  /** A shared built-in was changed. */
  z.strictObject({ t: z.literal("tampered"), subject: z.string(), what: z.string() }),
  /** A simulation's example scenario, as run by the subject's nodes. */
  z.strictObject({
    t: z.literal("example"),
    subject: z.string(),
    story: Trace,
    broken: z.string().optional(),
  }),
  /** An input is about to run. A replay also sends the input itself. */
  z.strictObject({ t: z.literal("run"), subject: z.string(), seed: z.int(), path: z.string() }),
  z.strictObject({ t: z.literal("input"), subject: z.string(), input: z.string() }),
  /** A call on the subject, or a handler of a simulated node, is about to run. */
  z.strictObject({ t: z.literal("call"), subject: z.string(), call: z.string() }),
  z.strictObject({ t: z.literal("returned"), subject: z.string(), isStep: z.boolean() }),
  /** The number of calls on the subject in the previous property. */
  z.strictObject({ t: z.literal("calls"), subject: z.string(), calls: z.int().min(0) }),
  /** One input printed more than any reasonable logging would. */
  z.strictObject({ t: z.literal("flooded") }),
  z.strictObject({ t: z.literal("spec-broken"), message: z.string() }),
  z.strictObject({ t: z.literal("end"), subject: z.string() }),
]);
export type SpecRecord = z.infer<typeof SpecRecord>;

export interface PlannedSubject {
  readonly name: string;
  readonly file: string;
  /** Overrides the plan's seed. Tables and sweeps do not depend on a seed, so they are then skipped. */
  readonly seed?: number;
  /** Runs sweeps despite `seed`, to see whether a whole grade with that seed would fail. */
  readonly repeatsSweeps?: boolean;
  /** Judged only if the previous subject had no failure, polish aside. */
  readonly afterSuccess?: boolean;
  /** Only these properties are judged. */
  readonly only?: readonly string[];
  /** These properties are not judged. */
  readonly except?: readonly string[];
  /** Skips shrinking, for when only pass or fail matters. */
  readonly briefly?: boolean;
  /** Stops at the first property that fails. */
  readonly untilFailure?: boolean;
  /** Skips each property's pinned examples, to see what random inputs find on their own. */
  readonly unaided?: boolean;
}

/** The spec worker's instructions, sent as the first line of the private channel. */
export interface SpecPlan {
  readonly slug: string;
  readonly subjects: readonly PlannedSubject[];
  /** Names that a subject must export as values. */
  readonly exports: readonly string[];
  readonly seed: number;
  /** Overrides the number of runs of each random property. */
  readonly runs?: number;
  readonly only?: string;
  /** Announces each run before it starts, or each call as well. */
  readonly announces?: "runs" | "calls";
  /** Reports how many calls each property makes on the subject. */
  readonly countsCalls?: boolean;
  /** Runs the example of a simulation instead of the properties. */
  readonly tracesExample?: boolean;
  /** Runs one input of the property `only`, or all inputs for that seed if the path is empty. */
  readonly replay?: { readonly seed: number; readonly path: string };
  /** The replay runs under a debugger: once, without a deadline, and on this scenario if there is one. */
  readonly debug?: { readonly scenario: string | undefined };
  /** Whether counterexamples are shrunk. Defaults to true. */
  readonly shrinks?: boolean;
  /** Tries mutants of the first subject instead of judging the subjects. */
  readonly mutation?: MutationPlan;
}

const budget = {
  id: z.string(),
  /** Number of the rule in the statement. */
  rule: z.int().min(1),
};

/** A budget as the bench declares it, before any code is measured. */
export const DeclaredBudget = z.discriminatedUnion("kind", [
  z.strictObject({
    ...budget,
    kind: z.literal("time"),
    /** What one timed call is: `1,000 adds`. */
    what: z.string(),
    /** Largest accepted ratio of the attempt's time to the reference's. */
    maxRatio: z.number().gt(1),
  }),
  z.strictObject({
    ...budget,
    kind: z.literal("growth"),
    /** What is timed, and what grows: `a get, by the number of entries`. */
    what: z.string(),
    sizes: z.array(z.int().min(1)).min(3),
    /** How far the slope of log time against log size may exceed the reference's. */
    maxExcess: z.number().positive(),
  }),
  z.strictObject({
    ...budget,
    kind: z.literal("count"),
    /** What is counted, for which work: `comparisons for 1,000 inserts`. */
    what: z.string(),
    /** Largest accepted ratio of the attempt's count to the reference's. */
    maxRatio: z.number().min(1),
  }),
  z.strictObject({
    ...budget,
    kind: z.literal("memory"),
    /** What one element is: `key`, `entry`. */
    what: z.string(),
    elements: z.int().min(1),
    /** Largest accepted number of bytes per element. */
    maxBytes: z.number().positive(),
  }),
]);
export type DeclaredBudget = z.infer<typeof DeclaredBudget>;
export type TimeBudget = Extract<DeclaredBudget, { kind: "time" }>;
export type GrowthBudget = Extract<DeclaredBudget, { kind: "growth" }>;
export type CountBudget = Extract<DeclaredBudget, { kind: "count" }>;
export type MemoryBudget = Extract<DeclaredBudget, { kind: "memory" }>;

/** Best time of one call at one size, in ms. */
export const GrowthPoint = z.strictObject({
  size: z.int(),
  attemptMs: z.number().positive(),
  referenceMs: z.number().positive(),
});
export type GrowthPoint = z.infer<typeof GrowthPoint>;

/** One line of the private channel between a bench worker and the grader. */
export const BenchRecord = z.discriminatedUnion("t", [
  z.strictObject({ t: z.literal("declared"), slug: z.string(), budgets: z.array(DeclaredBudget) }),
  z.strictObject({ t: z.literal("started"), id: z.string() }),
  /** A heartbeat: a budget with many rounds has started the next one. */
  z.strictObject({ t: z.literal("alive") }),
  z.strictObject({
    t: z.literal("measured"),
    id: z.string(),
    /** Ratio of the medians, one for each interleaved block. */
    ratios: z.array(z.number().positive()),
    /** Median time of one call, in ms. */
    attemptMs: z.number(),
    referenceMs: z.number(),
    ms: z.number(),
  }),
  /** Smallest size first. The largest sizes are missing if the attempt became too slow. */
  z.strictObject({ t: z.literal("grown"), id: z.string(), points: z.array(GrowthPoint) }),
  z.strictObject({
    t: z.literal("counted"),
    id: z.string(),
    attemptCount: z.number().min(0),
    referenceCount: z.number().min(0),
  }),
  z.strictObject({
    t: z.literal("weighed"),
    id: z.string(),
    /** Retained bytes per element, minus what the same procedure measures for an empty object. */
    attemptBytes: z.number(),
    referenceBytes: z.number(),
  }),
  z.strictObject({ t: z.literal("bench-failed"), id: z.string().optional(), message: z.string() }),
  z.strictObject({ t: z.literal("end") }),
]);
export type BenchRecord = z.infer<typeof BenchRecord>;

/** The bench worker's instructions, sent as the first line of its private channel. */
export interface BenchPlan {
  readonly slug: string;
  /** Time, growth and counts need a process that never forces a GC; memory needs one that can. */
  readonly measures: "time" | "memory" | "nothing";
  /** Native modules (`.mjs`): bundled from TypeScript by the grader. */
  readonly bench: string;
  readonly attempt: string;
  /** The reference's module, or its recorded costs for a stand-in. */
  readonly reference: string | ReferenceCosts;
  /**
   * Other correct implementations. They warm up the driver so that it is optimized for neither
   * side.
   */
  readonly warmers: readonly string[];
  /** Measures briefly, which settles only what is far below its limit. */
  readonly isFirstLook?: boolean;
  /** Makes the attempt exceed every budget, to check that each budget detects it. */
  readonly planted?: boolean;
  /** The IDs of the budgets to measure. Defaults to all. */
  readonly only?: readonly string[];
}
