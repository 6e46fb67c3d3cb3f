import { existsSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { type Identity, readTime } from "../../../../../graders/class/index.ts";
import { describeFileError, readInput } from "../../../../../graders/files/index.ts";
import { decodeText, MAX_BYTES, oneLine, type Output } from "../../../../../graders/model/index.ts";

const Dates = z.object({ due_date: z.string().nullish() }).nullish();
const Metadata = z.object({
  created_at: z.string(),
  assignment: Dates,
  users: z.array(z.object({ assignment: Dates })).nullish(),
});

/**
 * Reads the submission time and any extension from the metadata file in Gradescope's container. A
 * team has the longest extension of its members.
 */
export function gradescopeTimes(
  stderr: Output,
  submission: string,
): Pick<Identity, "submitted" | "extension"> {
  const file = join(submission, "..", "submission_metadata.json");
  if (!existsSync(file)) return {}; // Not running on Gradescope.
  try {
    const text = decodeText(readInput(file, MAX_BYTES.gradescopeMetadata));
    const { created_at, assignment, users } = Metadata.parse(JSON.parse(text));
    const dueOf = (dates: z.infer<typeof Dates>): string => readTime(dates?.due_date ?? "") ?? "";
    const latest =
      users
        ?.map((user) => dueOf(user.assignment))
        .sort()
        .at(-1) ?? "";
    const extension = latest > dueOf(assignment) ? latest : undefined;
    return { submitted: readTime(created_at), extension };
  } catch (error) {
    const why =
      error instanceof z.ZodError ? "it has another form" : oneLine(describeFileError(error));
    stderr.write(`Warning: no time of submission, because ${file} cannot be read: ${why}.\n`);
    return {};
  }
}
