import { existsSync } from "node:fs";
import { join } from "node:path";
import { readTime } from "../../../../graders/class/gradebook/read-time.ts";
import {
  describeFileError,
  oneLine,
  MAX_BYTES,
  readInput,
  type Output,
} from "../../../../graders/index.ts";

/** Reads the submission time from the metadata file in Gradescope's container. */
export function gradescopeTime(stderr: Output, submission: string): string | undefined {
  const file = join(submission, "..", "submission_metadata.json");
  if (!existsSync(file)) return undefined; // Not running on Gradescope.
  try {
    const text = readInput(file, MAX_BYTES.gradescopeMetadata).toString();
    return readTime((JSON.parse(text) as { created_at: string }).created_at);
  } catch (error) {
    const why = oneLine(describeFileError(error));
    stderr.write(`Warning: no time of submission, because ${file} cannot be read: ${why}.\n`);
    return undefined;
  }
}
