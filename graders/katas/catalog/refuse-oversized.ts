import { formatLimit, MAX_BYTES } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import { isOversized } from "./attempt-size.ts";

/** Call before reading a file of the user's code into memory. @throws KataError `file-too-large` */
export function refuseOversized(file: string): void {
  if (isOversized(file))
    throw new KataError("file-too-large", { file, limit: formatLimit(MAX_BYTES.attempt) });
}
