import { z } from "zod";

/** What one property passed to its subject. A place is written like `set(#2).ttlMs` or `new Cache(#1).keys[]`. */
export const InputSurvey = z.strictObject({
  /** The first few distinct numbers and strings at each place. */
  values: z.record(z.string(), z.array(z.union([z.string(), z.number()]))),
  /** Each distinct set of fields that were switched on in the object at a place. */
  switches: z.record(z.string(), z.array(z.array(z.string()))),
  /** The longest list in an argument or result, or the most calls of one method on one instance. */
  largestSize: z.number(),
  /** The longest string or array of bytes in an argument. */
  longestText: z.number(),
});
export type InputSurvey = z.infer<typeof InputSurvey>;
