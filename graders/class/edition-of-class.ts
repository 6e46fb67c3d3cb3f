import { mostCommonEdition } from "../worksheets/most-common-edition.ts";
import type { Submission } from "./intake/read-submissions.ts";
import type { ClassDesign } from "./sheets/class-design.ts";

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
