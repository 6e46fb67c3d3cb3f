import { z } from "zod";

/**
 * The reference's measured cost, by budget ID: the iterations of a fixed loop that take equally
 * long (one number per size for a growth budget), a call count, or bytes per element.
 */
export const ReferenceCosts = z.record(z.string(), z.array(z.number().nonnegative()));
export type ReferenceCosts = z.infer<typeof ReferenceCosts>;

/**
 * A student pack's `proof.json`: it states that the katas were verified with exactly this content.
 */
export const CoachProof = z.object({
  formatVersion: z.literal(1),
  /** The version of kata that verified them. */
  verifiedBy: z.string(),
  content: z.string(),
  /** Keyed by slug, without the namespace. */
  figures: z.record(z.string(), ReferenceCosts),
});
export type CoachProof = z.infer<typeof CoachProof>;
