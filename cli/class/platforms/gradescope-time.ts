import { existsSync } from "node:fs";
import { join } from "node:path";
import { MAX_BYTES, readInput } from "../../../graders/index.ts";
import type { Output } from "../../context.ts";
import { oneLine } from "../../terminal/one-line.ts";
import { writeProblem } from "../../workspace/write-problem.ts";
import { readTime } from "../report/read-time.ts";

/** When a submission was made, from the file that Gradescope puts beside it in its container. */
export function gradescopeTime(stderr: Output, submission: string): string | undefined {
  const file = join(submission, "..", "submission_metadata.json");
  if (!existsSync(file)) return undefined; // Not in such a container.
  try {
    const text = readInput(file, MAX_BYTES.gradescopeMetadata).toString();
    return readTime((JSON.parse(text) as { created_at: string }).created_at);
  } catch (error) {
    const why = oneLine(writeProblem(error));
    stderr.write(`Warning: no time of submission, because ${file} cannot be read: ${why}.\n`);
    return undefined;
  }
}
