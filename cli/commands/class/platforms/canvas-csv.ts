import { isOpen, type StudentMarks } from "../../../../graders/class/gradebook/gradebook.ts";
import { csvText } from "../../../ui/page/csv-text.ts";

const IDENTITY = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"];

/**
 * A gradebook import with one assignment per kata. Students with an unfinished grade are omitted,
 * because a blank cell could erase an existing grade.
 */
export function canvasCsv(
  students: readonly StudentMarks[],
  katas: readonly { readonly slug: string }[],
): string {
  const maximums = students[0]?.marks.map(({ maximum }) => maximum) ?? [];
  return csvText([
    [...IDENTITY, ...katas.map(({ slug }) => slug)],
    ["Points Possible", "", "", "", "", ...maximums],
    ...students
      .filter(({ marks }) => !marks.some(isOpen))
      .map(({ name, student, id, kept, marks }) => [
        name ?? student,
        id,
        kept["sis user id"],
        kept["sis login id"],
        kept["section"],
        ...marks.map(({ pointsAfterLateRules }) => pointsAfterLateRules),
      ]),
  ]);
}
