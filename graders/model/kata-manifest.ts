import { z } from "zod";
import { currentCheckId } from "./check-ids.ts";
import { Fleet, FullLoad, ScaleDeclaration } from "./scale.ts";
import { MAX_SLUG_LENGTH, SLUG_PATTERN } from "./slug.ts";

const LEVELS = ["beginner", "intermediate", "advanced"] as const;
const KINDS = [
  "data-structure",
  "policy",
  "state-machine",
  "codec",
  "calculator",
  "checker",
  "async",
  "simulation",
  "system",
] as const;

/** A mutant that behaves exactly like the reference through the public interface. */
export const EquivalentMutant = z.strictObject({
  /** As `kata author verify --mutants` prints it. */
  id: z.string(),
  /** The original code and its replacement, for human readers. */
  change: z.string(),
  /** Why the two cannot be told apart. */
  reason: z.string().min(20, "must say in a sentence why the mutant is equivalent"),
});
export type EquivalentMutant = z.infer<typeof EquivalentMutant>;

/**
 * An earlier spec that gives every subject the same results as a later one, so its scores still
 * count.
 */
export const EqualSpec = z.strictObject({
  specHash: z.string(),
  /** The hash of the later spec. */
  as: z.string(),
  commit: z.string(),
  /**
   * The hash of the reference at that commit: time ratios are only ranked against the same
   * reference.
   */
  reference: z.string(),
  /** How many subjects both specs judged. */
  subjects: z.int(),
  /** How many property verdicts and budget verdicts were compared. */
  verdicts: z.int(),
  budgets: z.int(),
});
export type EqualSpec = z.infer<typeof EqualSpec>;

/** One level of a kata that is posed in levels. Each list names what the level adds. */
export const KataLevel = z.strictObject({
  title: z.string().min(1).max(60),
  /** What the candidate is asked to do now, in Markdown. */
  task: z.string().min(1),
  rules: z.array(z.int().min(1)),
  /**
   * Exports of the stub, or members such as `Store.scan`. Anything unlisted belongs to the first
   * level.
   */
  methods: z.array(z.string()).default([]),
  properties: z.array(z.string()).min(1),
  /** Names of example tests. */
  examples: z.array(z.string()).min(1),
});
export type KataLevel = z.infer<typeof KataLevel>;

/** A service kata's 45-minute mock interview, in which the candidate makes the service in `naive.ts` scale. */
export const KataRound = z.strictObject({
  /** What the interviewer asks for, in Markdown. */
  task: z.string().min(1),
  /** The IDs of the load tests that the naive service fails. Each earns an equal share of the points. */
  acts: z.array(z.string()).min(1).max(3),
  /** The properties that the naive service passes, and that a fix must not break. */
  keeps: z.array(z.string()).min(1),
});
export type KataRound = z.infer<typeof KataRound>;

/** The schema of `kata.json`. Points, rules and hints live where they are used. */
export const KataManifest = z.strictObject({
  $schema: z.string().optional(),
  formatVersion: z.literal(1),
  slug: z.string().max(MAX_SLUG_LENGTH).regex(SLUG_PATTERN, "must be kebab-case"),
  title: z
    .string()
    .min(1)
    .max(80)
    .regex(/^\P{Cc}*$/u, "must be one line of text"),
  level: z.enum(LEVELS),
  difficulty: z.int().min(1).max(5),
  minutes: z.int().min(5).max(240),
  /** Place in the 35-day plan, `week.day`. */
  plan: z.string().regex(/^[1-5]\.[1-7]$/, 'must look like "1.6" (week.day)'),
  kind: z.enum(KINDS),
  prerequisites: z.array(z.string().regex(SLUG_PATTERN)),
  /** Unused. Older versions require it, so existing packs have it. */
  seeds: z.array(z.string()).optional(),
  status: z.enum(["draft", "stable"]),
  /** Part of the spec hash. Raise it when the engine judges this kata differently. Defaults to 1. */
  specVersion: z.int().min(1).optional(),
  /**
   * Part of the spec hash. Version 2 adds swarm runs (biased generators), checks that rare inputs are reached, and
   * injected faults for service katas. Version 3 adds a second, more thorough pass, and allows odd names only in
   * minor rules. Defaults to 1.
   */
  judgeVersion: z.literal([1, 2, 3]).optional(),
  /** A level unlocks when the properties of all earlier levels pass. */
  levels: z.array(KataLevel).min(2).max(9).optional(),
  /** Only for a service kata. */
  round: KataRound.optional(),
  /** The names of the example tests that cover only minor rules. */
  polishExamples: z.array(z.string()).optional(),
  /** The kata predates test descriptions (`claim`) and stock mistakes, so the newer checks only produce remarks. */
  legacy: z.boolean().optional(),
  /** Findings of `kata author verify` that the author accepts, with reasons. Every report lists them. */
  waivers: z
    .array(
      z.strictObject({
        check: z.string().overwrite(currentCheckId),
        /** The property, budget or subject to waive; all of them if omitted. */
        about: z.string().optional(),
        reason: z.string().min(20, "say why, in a sentence"),
      }),
    )
    .default([]),
  /** Reviewed with `kata author verify --equivalent`. */
  equivalentMutants: z.array(EquivalentMutant).optional(),
  /** Written by `kata author verify --same-as`, oldest first. */
  sameAs: z.array(EqualSpec).optional(),
  /** How `kata serve` presents a service kata. */
  serve: z
    .strictObject({
      /** The load test whose traffic `--check` sends. Defaults to the first. */
      act: z.string().optional(),
      /** Overrides that load test's adjustable amount of load, if a laptop can take less than a grade uses. */
      amount: z.number().positive().optional(),
      /** A request that works on an empty service, for the `curl` line. */
      example: z.strictObject({ method: z.string(), args: z.record(z.string(), z.unknown()) }),
      /** A method that takes `{ code }` and returns a URL. `GET /s/<code>` redirects there. */
      redirect: z.string().optional(),
    })
    .optional(),
  /** What each correct design of a service kata costs in each load test, written by `kata author docs`. */
  actCosts: z
    .strictObject({
      /** The `figuresHash` of the kata when the costs were measured. */
      hash: z.string(),
      designs: z.record(z.string(), z.record(z.string(), z.number())),
    })
    .optional(),
  /** The worksheet whose load a solved service kata is extrapolated to. */
  scale: ScaleDeclaration.optional(),
  /** That load, and what the reference needs for it, written by `kata author docs`. */
  scaleFigures: z.strictObject({ hash: z.string(), load: FullLoad, ours: Fleet }).optional(),
  /** The content hash at the last full verification, written by `kata author verify`. */
  proven: z.string().optional(),
});
export type KataManifest = z.infer<typeof KataManifest>;

/**
 * Whether the kata uses the stricter judge of version 2, which tests rare cases. A pack opts in, because the switch
 * outdates its students' scores.
 */
export function reachesRareCases({
  judgeVersion = 1,
}: Pick<KataManifest, "judgeVersion">): boolean {
  return judgeVersion >= 2;
}

/**
 * Whether an attempt that is about to pass gets a second pass, with more runs and new swarm runs (biased
 * generators).
 */
export function getsCloserLook({ judgeVersion = 1 }: Pick<KataManifest, "judgeVersion">): boolean {
  return judgeVersion >= 3;
}
