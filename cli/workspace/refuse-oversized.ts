import { KataError, MAX_BYTES, isOversized } from "../../graders/index.ts";

/** For a file of the user's code that is about to be read whole. @throws KataError `file-too-large` */
export function refuseOversized(file: string): void {
  if (isOversized(file))
    throw new KataError("file-too-large", { file, limit: `${MAX_BYTES.attempt / 1_000} KB` });
}
