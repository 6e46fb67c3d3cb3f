import { z } from "zod";

/** The hunt worker's instructions, sent as the first line of its private channel. */
export interface HuntPlan {
  /** Native modules (`.mjs`): bundled from TypeScript by the grader. */
  readonly subject: string;
  readonly hunt: string;
}

/** One line of the private channel between a hunt worker and the grader. */
export const HuntRecord = z.discriminatedUnion("t", [
  z.strictObject({ t: z.literal("hunting") }),
  z.strictObject({
    t: z.literal("hunted"),
    /** What the hunt threw, as text; absent when it returned. */
    threw: z.string().optional(),
    /** Calls on the subject, including `new`. */
    calls: z.int().min(0),
  }),
  z.strictObject({ t: z.literal("hunt-broken"), message: z.string() }),
]);
export type HuntRecord = z.infer<typeof HuntRecord>;
