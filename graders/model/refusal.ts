import { z } from "zod";
import { ForbiddenUse } from "./forbidden-use.ts";

/** Why a worker has not run a Python subject. Only a worker has a parser for Python. */
export const Refusal = z.strictObject({
  denials: z.array(ForbiddenUse),
  syntaxErrors: z.array(
    ForbiddenUse.pick({ file: true, line: true, column: true }).extend({
      code: z.string(),
      message: z.string(),
    }),
  ),
});
export type Refusal = z.infer<typeof Refusal>;
