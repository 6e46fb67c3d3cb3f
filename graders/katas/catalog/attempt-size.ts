import { statSync } from "node:fs";
import { MAX_BYTES } from "../../model/input-limits.ts";

/** Whether a file exceeds the size limit for attempt files. Such a file must never be read. */
export function isOversized(file: string): boolean {
  return (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > MAX_BYTES.attempt;
}
