import type { ZodType } from "zod";
import { KataError } from "../../../graders/model/index.ts";
import type { CallOptions, Operation } from "../api/operation.ts";

/** An operation that validates its input, which comes from another process. It rejects with KataError `bad-request`. */
export function checked<Input, Output, Update = never>(
  schema: ZodType<Input>,
  run: (input: Input, options: CallOptions<Update>) => Output | Promise<Output>,
): Operation<Input, Output, Update> {
  return async (input, options = {}) => {
    const parsed = schema.safeParse(input);
    if (parsed.success) return await run(parsed.data, options);
    const [issue] = parsed.error.issues;
    throw new KataError("bad-request", {
      why: `${issue?.path.join(".") || "input"}: ${issue?.message}`,
    });
  };
}
