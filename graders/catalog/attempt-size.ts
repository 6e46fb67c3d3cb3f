import { statSync } from "node:fs";
import { MAX_BYTES } from "../model/input-limits.ts";

/** Whether a file is larger than one of an attempt may be. Nothing may read such a file. */
export function isOversized(file: string): boolean {
  return (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > MAX_BYTES.attempt;
}
