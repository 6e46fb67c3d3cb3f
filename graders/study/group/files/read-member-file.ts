import { existsSync } from "node:fs";
import { z } from "zod";
import { describeFileError } from "../../../files/describe-file-error.ts";
import { readInput } from "../../../files/read-input.ts";
import { decodeText } from "../../../model/decode-text.ts";
import { MAX_BYTES } from "../../../model/input-limits.ts";
import { detailsFile } from "./file-names.ts";
import { ShareDetails } from "./share-details.ts";
import { ShareFile } from "./share-file.ts";
import type { ShareContent } from "./share.ts";

/** A file, or a part of a file, that cannot be used. */
export interface LeftOut {
  readonly file: string;
  readonly part?: string;

  readonly why: string;
}

/** A share with its details inside. Version 1 has them in a second file, if at all. */
export const SINGLE_FILE_VERSION = 2;
const SingleFile = ShareFile.extend({
  schemaVersion: z.literal(SINGLE_FILE_VERSION),
  details: ShareDetails,
});

/** Reads a member's file with its details. If a separate details file is damaged, the grades are still returned. */
export function readMemberFile(
  file: string,
  beside: string = detailsFile(file),
): { content?: ShareContent; leftOut?: LeftOut } {
  const read = readJson(file, (version) =>
    version === SINGLE_FILE_VERSION ? SingleFile : ShareFile,
  );
  if (typeof read === "string") return { leftOut: { file, why: read } };
  if ("details" in read) {
    const { details, ...main } = read;
    return { content: { main: { ...main, schemaVersion: 1 }, details } };
  }
  const details = beside !== file && existsSync(beside) ? readDetails(beside) : undefined;
  return typeof details === "string"
    ? { content: { main: read, details: undefined }, leftOut: { file: beside, why: details } }
    : { content: { main: read, details } };
}

/** The details in a file of their own, or why they cannot be used. */
export function readDetails(file: string): ShareDetails | string {
  return readJson(file, () => ShareDetails);
}

/** The file's content, or why it cannot be used. */
function readJson<Schema extends z.ZodType<object>>(
  file: string,
  schemaFor: (version: unknown) => Schema,
): z.output<Schema> | string {
  try {
    const json: unknown = JSON.parse(decodeText(readInput(file, MAX_BYTES.share)));
    const version = (json as { schemaVersion?: unknown } | null)?.schemaVersion;
    if (version === undefined) return "it is not a share that kata wrote";
    if (typeof version === "number" && version > SINGLE_FILE_VERSION)
      return "a later release of kata wrote it, so update kata";
    const { data, error } = schemaFor(version).safeParse(json);
    const field = error?.issues[0]?.path.join(".");
    return data ?? (field ? `its field ${field} is missing or wrong` : "it has an unknown field");
  } catch (error) {
    return error instanceof SyntaxError ? "it is not JSON" : describeFileError(error);
  }
}
