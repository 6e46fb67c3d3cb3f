import { z } from "zod";

/**
 * Instructs the spec worker to search one subject for mutants that no property catches, instead of
 * judging subjects.
 */
export interface MutationPlan {
  /** The mutants to try, by their numbers in the instrumented subject. */
  readonly mutants: readonly string[];
  /** An earlier worker's unmutated measurements, which are then not repeated. */
  readonly baseline?: Baseline;
}

/** How one property does on the unmutated subject, and which mutants it reaches. */
export const Coverage = z.strictObject({
  property: z.string(),
  held: z.boolean(),
  ms: z.number(),
  /** How many times each mutant's code is reached. */
  hits: z.record(z.string(), z.int()),
});
export type Coverage = z.infer<typeof Coverage>;

export const Baseline = z.strictObject({
  /** Mutants that are reached while the module loads. Each needs a fresh import. */
  loading: z.array(z.string()),
  properties: z.array(Coverage),
});
export type Baseline = z.infer<typeof Baseline>;

/**
 * `killed`: a property fails, or the module does not load. `timed-out`: it never returns.
 * `survived`: every property that reaches it holds. `uncovered`: no property reaches it.
 */
export const MutantFate = z.strictObject({
  t: z.literal("mutant"),
  mutant: z.string(),
  fate: z.enum(["killed", "timed-out", "survived", "uncovered"]),
  /** What catches it: a property, `loading`, or `budget:<id>`. */
  by: z.string().optional(),
});
export type MutantFate = z.infer<typeof MutantFate>;

/** One line of the private channel between a worker that tries mutants and the grader. */
export const MutationRecord = z.discriminatedUnion("t", [
  z.strictObject({ t: z.literal("baseline"), baseline: Baseline }),
  /** A step starts that should finish within `limitMs`. Without `mutant`, it is the baseline. */
  z.strictObject({
    t: z.literal("trying"),
    mutant: z.string().optional(),
    by: z.string(),
    limitMs: z.number(),
  }),
  MutantFate,
  z.strictObject({ t: z.literal("mutants-end") }),
]);
export type MutationRecord = z.infer<typeof MutationRecord>;

/** One small change to a reference. */
export const Mutant = z.strictObject({
  /** Stable as long as the changed code and the code enclosing it stay the same. */
  id: z.string(),
  /** Its number in the instrumented source, which any edit may change. */
  number: z.string(),
  /** The kind of change, by Stryker's name: `EqualityOperator`. */
  mutator: z.string(),
  /** Starts at 1. */
  line: z.int(),
  /** The lines that it changes, before and after, without their common indentation. */
  before: z.array(z.string()),
  after: z.array(z.string()),
});
export type Mutant = z.infer<typeof Mutant>;

/** A mutant and its result. */
export const TriedMutant = z.strictObject({
  ...Mutant.shape,
  fate: MutantFate.shape.fate,
  by: z.string().optional(),
  /** The properties that reach it, fastest first. */
  coveredBy: z.array(z.string()),
  /** Whether it was also checked against the memory budgets, as every unreviewed survivor is. */
  isWeighed: z.boolean(),
});
export type TriedMutant = z.infer<typeof TriedMutant>;

/** All mutants of one reference, as cached for the next run. */
export const TriedMutants = z.strictObject({
  /** A hash of everything that affects the results. */
  key: z.string(),
  /** Properties that the unmutated reference fails. If there are any, no mutant is tried. */
  broken: z.array(z.string()),
  mutants: z.array(TriedMutant),
});
export type TriedMutants = z.infer<typeof TriedMutants>;
