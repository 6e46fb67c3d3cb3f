import { z } from "zod";
import { DeclaredProperty } from "./outcome.ts";

/** The verdict of a run that was stopped. How far such a run gets depends on the machine. */
export const OUT_OF_TIME = "out of time";

/** The schema of `verdicts.json`: how a built-in kata judges its own answers at the common seed. */
export const VerdictRecord = z.object({
  specHash: z.string(),
  properties: z.record(
    z.string(),
    DeclaredProperty.pick({ points: true, rules: true, polish: true }),
  ),
  /** The reference, the alternatives and the mistakes, by name. */
  answers: z.record(
    z.string(),
    z.object({
      /** A hash of the answer's code. An edited answer may get other verdicts from the same spec. */
      code: z.string(),
      /** By property: "held in 200 runs", "broken in run 3". */
      verdicts: z.record(z.string(), z.string()),
    }),
  ),
});
export type VerdictRecord = z.infer<typeof VerdictRecord>;
