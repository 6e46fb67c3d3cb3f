import { mostCommonEdition } from "../worksheets/most-common-edition.ts";
import type { Submission } from "./intake/read-submissions.ts";
import type { ClassDesign } from "./sheets/class-design.ts";

/** The default edition of 0.6.0. Earlier editions pass designs that should fail, so a student cannot choose them. */
const MIN_EDITION_OF_STUDENT = 3;

/**
 * The most common edition of the sheets that will be graded, so each submission counts once for each task.
 * @param designs the tasks, each in its latest edition
 */
export function editionOfClass(
  designs: readonly ClassDesign[],
  submissions: readonly Submission[],
): number | undefined {
  const sheets = designs.flatMap(({ slug, edition: lastEdition }) =>
    submissions.flatMap(({ attempts }) => {
      const found = attempts.get(slug);
      if (found === undefined || "status" in found) return [];
      return found.snapshot.files.map(([, content]) => ({ text: content.toString(), lastEdition }));
    }),
  );
  return mostCommonEdition(sheets);
}

/** The edition of a single student's worksheets, if it is not too old. Undefined if no worksheet counts. */
export function editionOfStudent(
  designs: readonly ClassDesign[],
  submissions: readonly Submission[],
): number | undefined {
  const own = editionOfClass(designs, submissions);
  return own === undefined ? undefined : Math.max(own, MIN_EDITION_OF_STUDENT);
}
