import { z } from "zod";
import { isZone } from "./roster/time-zone.ts";

/** A student, as identified by the submissions. */
const Identity = z.object({
  student: z.string(),
  /** The student's ID on the platform. */
  id: z.string().optional(),
  /** The two possible IDs, left to right, in an ambiguous Canvas file name such as `team_2_103_9003_a.ts`. */
  possibleIds: z.array(z.string()).optional(),
  platform: z.enum(["moodle", "canvas"]).optional(),
  /** Another name that a roster may use: an email address, or a repository. */
  alias: z.string().optional(),
  /** ISO 8601, in UTC. */
  submitted: z.string().optional(),
  /** Replaces the deadline, if it is later. */
  extension: z.string().optional(),
  note: z.string().optional(),
});
export type Identity = z.infer<typeof Identity>;

/** The hash under which a grade is stored. Restricted to hex because it becomes part of a file name. */
const Key = z.string().regex(/^[0-9a-f]{32}$/);

/** What an attempt's note is about. */
const Remark = z.enum(["found-by-exports", "loose-import", "second-copy", "from-round", "claims"]);
export type Remark = z.infer<typeof Remark>;

const SubmittedAttempt = z.union([
  z.object({
    key: Key,
    file: z.string(),
    note: z.string().optional(),
    remarks: z.array(Remark).optional(),
  }),
  z.object({ status: z.enum(["missing", "refused"]), note: z.string() }),
]);

const SimilarPair = z.object({
  kata: z.string(),
  student: z.string(),
  /** A student, or a file of the kata if `isPublished`. */
  other: z.string(),
  isPublished: z.boolean(),
  kind: z.enum(["identical", "renamed", "near-identical"]),
  percent: z.number(),
});
export type SimilarPair = z.infer<typeof SimilarPair>;

const RosterLine = z.object({
  student: z.string(),
  name: z.string().optional(),
  id: z.string().optional(),
  platform: Identity.shape.platform,
  /** Other names that a submission may use for this student. */
  aliases: z.array(z.string()),
  submitted: z.string().optional(),
  /** An individual deadline, which overrides the class's. */
  due: z.string().optional(),
  extension: Identity.shape.extension,
  group: z.string().optional(),
  /** The roster cells needed to write the platform's grade import file, by column heading. */
  kept: z.record(z.string(), z.string()),
});
export type RosterLine = z.infer<typeof RosterLine>;

/** A kata's column in Canvas's gradebook. */
const Assignment = z.object({
  kata: z.string(),
  heading: z.string(),
  maximum: z.number().optional(),
});
export type Assignment = z.infer<typeof Assignment>;

/** Settings for the gradebook. Changing them never requires a regrade. */
const Rules = z.object({
  roster: z.array(RosterLine).optional(),
  assignments: z.array(Assignment).optional(),
  /** What the teacher should know about how the roster was read. */
  rosterNotes: z.array(z.string()).optional(),
  /** Notes for the teacher on how the roster's times were read. They matter only if there is a deadline. */
  timeNotes: z.array(z.string()).optional(),
  /** ISO 8601, in the zone that the teacher wrote it in. */
  due: z.string().optional(),
  /** The time zone in which late days are counted. If unset, every day has 24 hours. */
  timeZone: z.string().refine(isZone).optional(),
  latePenalty: z.number().optional(),
  /** A stored class may also list GitHub Classroom, which was shut down. */
  formats: z
    .array(z.enum(["moodle", "canvas", "gradescope", "github-classroom"]))
    .transform((names) => names.filter((name) => name !== "github-classroom"))
    .optional(),
});
export type Rules = z.infer<typeof Rules>;

/** The `definitionHash` of every built-in design problem. Those change only when kata is upgraded. */
export const BUILT_IN = "built-in";

/** A coding kata or a design problem. */
const ClassTask = z.object({
  slug: z.string().regex(/^[a-z0-9-]+(\/[a-z0-9-]+)?$/),
  specHash: z.string(),
  /** True if the kata comes from a pack for students, whose budgets are estimates. */
  isAdvisory: z.boolean(),
  /** The settings that a design problem is graded with. Absent for a coding kata. */
  design: z
    .object({
      system: z.string(),
      /** The version of kata that graded it. */
      kataVersion: z.string().optional(),
      /** In place of `kataVersion` up to kata 0.8.0: the edition of the rules. */
      edition: z.int().optional(),
      version: z.int(),
      set: z.record(z.string(), z.string()),
      maximum: z.number(),
      definitionHash: z.string().optional(),
    })
    .optional(),
});
export type ClassTask = z.infer<typeof ClassTask>;

/** `state/class.json`. Together with the stored grades, it is the only input to the gradebook. */
export const ClassState = z.object({
  formatVersion: z.literal(1),
  freshSeed: z.int(),
  hasBudgets: z.boolean(),
  /** The coding katas, and then the design problems. */
  katas: z.array(ClassTask),
  /**
   * The design problems as configured in earlier runs, oldest first. An unchanged worksheet keeps its grade from
   * those runs.
   */
  earlierTasks: z.array(ClassTask).optional(),
  /** Each `student` is unique. */
  students: z.array(Identity.extend({ attempts: z.record(z.string(), SubmittedAttempt) })),
  similar: z.array(SimilarPair),
  /** Files that belong to no student. */
  ignored: z.array(z.string()).optional(),
  /** What the teacher should know about how the submissions were read. */
  notes: z.array(z.string()).optional(),
  rules: Rules,
});
export type ClassState = z.infer<typeof ClassState>;
