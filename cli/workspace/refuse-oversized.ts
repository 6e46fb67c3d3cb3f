import { formatLimit, isOversized, KataError, MAX_BYTES } from "../../graders/index.ts";

/** For a file of the user's code that is about to be read whole. @throws KataError `file-too-large` */
export function refuseOversized(file: string): void {
  if (isOversized(file))
    throw new KataError("file-too-large", { file, limit: formatLimit(MAX_BYTES.attempt) });
}
