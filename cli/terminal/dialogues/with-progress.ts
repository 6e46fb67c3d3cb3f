import type { CliContext } from "../../context.ts";
import { untilInterrupted } from "../io/interrupt.ts";
import { LiveLine } from "../io/live-line.ts";

/** Shows a progress line while `work` runs. Ctrl-C aborts the signal. */
export function withProgress<T>(
  ctx: CliContext,
  message: string,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const line = new LiveLine(ctx);
  line.show(message);
  return untilInterrupted(work).finally(() => line.clear());
}
