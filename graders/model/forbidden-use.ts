import { z } from "zod";

/** Something that an attempt must not use, found before the attempt runs. */
export const ForbiddenUse = z.strictObject({
  file: z.string(),
  line: z.int(),
  column: z.int(),
  /** The forbidden code as written: `Date.now()`. */
  what: z.string(),
  /** Why, in a few words. */
  why: z.string(),
  /** What to do instead. */
  instead: z.string(),
});
export type ForbiddenUse = z.infer<typeof ForbiddenUse>;
