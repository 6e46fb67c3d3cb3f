import { z } from "zod";
import { MAX_FORMULA_LENGTH } from "../quantity/parse-formula.ts";
import { KINDS } from "../quantity/dimension.ts";
import { Condition } from "./condition.ts";
import { DesignTask } from "./design-parts.ts";
import { Essentials } from "./essentials.ts";
import { Id, Text, since } from "./fields.ts";
import { Clarification, Rubric, Section, Twist, DeepDive } from "./interview-parts.ts";

/**
 * A system definition, `templates/worksheets/systems/<slug>.json`. It is data only, so it can never
 * run code. Every quantity is a string in the grammar of parse-quantity.ts.
 */

const Slug = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, "must be kebab-case");
const KataSlug = z
  .string()
  .regex(/^([a-z0-9-]+\/)?[a-z0-9-]+$/, "must be like lru-cache or acme/gate");

/** Where a part comes from: `kata` is the author's own; `seed` and `course` both mean one of `sources`. */
const Source = z.enum(["seed", "course", "kata"]);
export type Source = z.infer<typeof Source>;

/** Keywords that show that an answer covers an idea. `*` matches any word ending. */
const Words = z.strictObject({
  id: Id.optional(),
  say: Text.optional(),
  any: z.array(Text).min(1),
  weight: z.number().positive().default(1),
});
export type Concept = z.infer<typeof Words>;

/** A list of words is short for `{ "any": [...] }`. */
const Concept = z.preprocess((value) => (Array.isArray(value) ? { any: value } : value), Words);

/** A concept with a display name, for reports and answer sheets. */
const NamedConcept = Words.extend({ say: Text });

const Requirement = z.strictObject({
  id: Id,
  kind: z.enum(["functional", "nonFunctional", "extended"]),
  text: Text,
  /** A numeric target. It never comes from a source. */
  target: Text.optional(),
  concept: Concept,
  /** The request that cannot do without this `extended` requirement, which puts it in scope. */
  neededBy: Id.optional(),
  /** Why no operation serves it. */
  noApi: Text.optional(),
  source: Source.default("seed"),
  since,
});
export type Requirement = z.infer<typeof Requirement>;

const Assumption = z.strictObject({
  label: Text,
  value: Text,
  kind: z.enum(KINDS),
  /** The plausible range. A candidate's value outside it is ignored. */
  min: Text,
  max: Text,
  source: Source,
  note: Text.optional(),
  since,
});
export type Assumption = z.infer<typeof Assumption>;

const Estimate = z.strictObject({
  label: Text,
  kind: z.enum(KINDS),
  formula: Text.max(MAX_FORMULA_LENGTH),
  /** Why the estimate matters for the design. */
  why: Text,
  /** Largest ratio to the expected value for full, near and order-of-magnitude credit. */
  tolerance: z
    .strictObject({ full: z.number().min(1), near: z.number().min(1), order: z.number().min(1) })
    .default({ full: 1.25, near: 2, order: 10 }),
  points: z.int().positive().default(1),
  asked: z.boolean().default(true),
  source: Source,
  seedFigure: Text.optional(),
  /** Why our result differs from `seedFigure`, the source's number, or any other comment. */
  note: Text.optional(),
  since,
});
export type Estimate = z.infer<typeof Estimate>;

const Column = z.strictObject({
  name: Text,
  type: Text,
  key: z.enum(["pk", "fk", "unique", "index"]).optional(),
  /** What it holds, for a question about it. From edition 2, no sheet passes without a required column that has this. */
  holds: Text.optional(),
  /** It is essential although it is not required: in this table, or in any table that is not another entity's. */
  essential: z.enum(["here", "anywhere"]).optional(),
  isMoney: z.boolean().optional(),
  synonyms: z.array(Text).default([]),
  required: z.boolean().default(true),
  since,
});
export type Column = z.infer<typeof Column>;

const Entity = z.strictObject({
  id: Id,
  /** What the sheet calls its table, where the steps do not call this data by `id`. */
  name: Id.optional(),
  synonyms: z.array(Text).default([]),
  columns: z.array(Column).min(1),
  /** Our answer's indexes of several columns. In a key-value store, each is a second table. */
  indexes: z.array(z.array(Text).min(1)).optional(),
  /** Its rows pile up without bound, so they cannot be a list in another row. */
  isUnbounded: z.boolean().optional(),
  /** Many rows have the same values in each of these lists of columns, so no unique key may lie within a list. */
  repeats: z.array(z.array(Text).min(1)).optional(),
  /** For a column that repeats in some designs, a question to which "yes" means that it does. */
  mayRepeat: z.record(Text, Text).optional(),
  /** The columns by which a second write of the same row is recognized, if its ID is generated. */
  identity: z.array(Text).min(1).optional(),
  /** Whether `identity` needs a unique key in every design, and not only where a step relies on one. */
  isIdentityEnforced: z.boolean().optional(),
  /** The entity whose rows each of its rows must be linked to. */
  linkedTo: Id.optional(),
  /** Each row stands for a file, whose bytes belong in an object store. */
  describesFiles: z.boolean().optional(),
  store: Text,
  partitionBy: Text.optional(),
  required: z.boolean().default(true),
  source: Source.default("seed"),
  since,
});
export type Entity = z.infer<typeof Entity>;

const Operation = z.strictObject({
  id: Id,
  label: Text,
  requirement: Id,
  verbs: z.array(Text).min(1),
  /** Resources that identify it together with the method: `members` in `POST …/members`. */
  nouns: z.array(Text).min(1),
  /** Resources that also need one of its verbs or cues: `POST /groups` does not join a group. */
  objects: z.array(Text).default([]),
  /** Parameters that identify it: `q` in `GET /tweets?q=`. */
  cues: z.array(Text).default([]),
  http: Text,
  signature: Text,
  essentials: Essentials.optional(),
  /** What else its line should show. After its `lastEdition`, an essential stands for it. */
  needs: z.array(NamedConcept.extend({ lastEdition: z.int().positive().optional() })).default([]),
  required: z.boolean().default(true),
  source: Source.default("seed"),
  since,
});
export type Operation = z.infer<typeof Operation>;

/** Most specific first: a label that matches two roles gets the earlier one. */
export const ROLES = [
  "kgs",
  "objectStore",
  "cdn",
  "dns",
  "lb",
  "gateway",
  "cache",
  "queue",
  "search",
  "worker",
  "db",
  "service",
  "client",
  "external",
] as const;
export type Role = (typeof ROLES)[number];

const Component = z.strictObject({
  id: Id,
  label: Text,
  role: z.enum(ROLES),
  duty: Text,
  /** The number of instances. */
  replicas: z.int().positive().default(1),
  /** How it survives losing an instance, if not by `replicas`: "cluster", "replicated". */
  redundancy: Text.optional(),
  since,
});
export type Component = z.infer<typeof Component>;

const Edge = z.strictObject({
  from: Id,
  to: Id,
  label: Text.optional(),
  async: z.boolean().default(false),
  both: z.boolean().default(false),
  since,
});
export type Edge = z.infer<typeof Edge>;

/** A path that a diagram must have. `from`, `via` and `to` name components, which match by role. */
const Flow = z.strictObject({
  id: Id,
  label: Text,
  from: Id,
  to: Id,
  via: z.array(Id).default([]),
  /** Keywords for its boxes and arrows, in addition to those in its components' labels. */
  words: z.array(Text).default([]),
  critical: z.boolean(),
  async: z.boolean().default(false),
  since,
});
export type Flow = z.infer<typeof Flow>;

const Decision = z.strictObject({
  id: Id,
  question: Text,
  options: z
    .array(
      z.strictObject({
        name: Text,
        pro: z.array(Text).min(1),
        con: z.array(Text).min(1),
        pickWhen: Text,
        /** A sheet that shows all of this has taken the option. The first condition names the place. */
        shownBy: z.array(Condition).min(1).optional(),
      }),
    )
    .min(2),
  /** The name of the option that the model answer chooses. */
  choice: Text,
  because: Text,
  skill: Text.optional(),
  concepts: z.array(Concept).default([]),
  followUps: z.array(Text).default([]),
  /** Whether it deserves a deep dive. */
  deep: z.boolean().default(false),
  source: Source.default("seed"),
  since,
});
export type Decision = z.infer<typeof Decision>;

const Bottleneck = z.strictObject({
  id: Id,
  say: Text,
  risk: Concept.default({ any: [], weight: 1 }),
  fixes: z
    .array(
      z.union([NamedConcept, Text.transform((say) => ({ say, any: [] as string[], weight: 1 }))]),
    )
    .min(1),
  source: Source.default("seed"),
  since,
});
export type Bottleneck = z.infer<typeof Bottleneck>;

export const System = z
  .strictObject({
    slug: Slug,
    title: Text,
    version: z.int().positive(),
    prompt: Text,
    level: z.enum(["beginner", "intermediate", "advanced"]),
    conventions: z
      .strictObject({
        prefix: z.enum(["decimal", "binary"]),
        monthDays: z.literal(30),
        yearDays: z.literal(365),
      })
      .default({ prefix: "decimal", monthDays: 30, yearDays: 365 }),
    clarifications: z.array(Clarification).default([]),
    requirements: z.array(Requirement).min(1),
    assumptions: z.record(Id, Assumption),
    estimates: z.record(Id, Estimate),
    entities: z.array(Entity).min(1),
    operations: z.array(Operation).min(1),
    design: DesignTask.optional(),
    /** These three, and the keywords of decisions and bottlenecks, serve only sheets with one drawn diagram. */
    components: z.array(Component).default([]),
    edges: z.array(Edge).default([]),
    flows: z.array(Flow).default([]),
    decisions: z.array(Decision).min(1),
    bottlenecks: z.array(Bottleneck).min(1),
    twists: z.array(Twist).min(1),
    deepDives: z.array(DeepDive).min(2).max(4).optional(),
    sections: z.array(Section).min(1),
    rubric: z.array(Rubric).min(1),
    katas: z.array(z.strictObject({ slug: KataSlug, trains: Text })),
    pitfalls: z.array(Text),
    sources: z.array(Text).min(1),
  })
  .refine(
    ({ design, components, edges, flows }) =>
      design !== undefined || [components, edges, flows].every(({ length }) => length > 0),
    {
      path: ["design"],
      error: "is missing",
    },
  );
export type System = z.infer<typeof System> & {
  /** By version, the fields in which that version differed from today's. */
  readonly earlier?: Readonly<Record<string, Partial<z.infer<typeof System>>>>;
};
