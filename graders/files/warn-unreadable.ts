import type { Context } from "../model/context.ts";
import { describeFileError } from "./describe-file-error.ts";

/** Reports a failed read that does not stop the work. A file that is merely missing is no news. */
export function warnUnreadable(
  { stderr }: Pick<Context, "stderr">,
  file: string,
  error: unknown,
): void {
  const { code } = error as NodeJS.ErrnoException;
  if (code !== "ENOENT" && code !== "ENOTDIR")
    stderr.write(`Warning: ${file} cannot be read: ${describeFileError(error)}.\n`);
}
