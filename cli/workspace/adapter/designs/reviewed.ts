import { z } from "zod";
import { MAX_WORKSHEET_BYTES } from "../../../../graders/designs/index.ts";

/** The schema of a `ReviewSubject`. */
export const Reviewed = z.object({
  system: z.string().max(100),
  sheet: z.string().max(MAX_WORKSHEET_BYTES),
  round: z
    .string()
    .regex(/^[\w-]{1,150}$/)
    .optional(),
});
