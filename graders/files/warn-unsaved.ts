import type { Context } from "../model/context.ts";
import { describeFileError, explainWriteError } from "./describe-file-error.ts";

/**
 * Reports a failed write that does not stop the work, such as that of a grade.
 * @param consequence a sentence that says what is lost
 */
export function warnUnsaved(
  { stderr }: Pick<Context, "stderr">,
  file: string,
  error: unknown,
  consequence: string,
): void {
  if (stderr.unsaved !== undefined) stderr.unsaved(consequence, explainWriteError(file, error));
  else stderr.write(`Warning: ${file}: ${describeFileError(error)}. ${consequence}\n`);
}
