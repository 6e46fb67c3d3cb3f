import { existsSync, statSync } from "node:fs";
import { KataError, MAX_BYTES } from "../../graders/index.ts";

/** Whether a file of the user is larger than an attempt may be, and so must not be read. */
export function isTooLarge(file: string): boolean {
  return existsSync(file) && statSync(file).size > MAX_BYTES.attempt;
}

/** @throws KataError `file-too-large` */
export function refuseIfTooLarge(file: string): void {
  if (isTooLarge(file))
    throw new KataError("file-too-large", { file, limit: `${MAX_BYTES.attempt / 1_000} KB` });
}
