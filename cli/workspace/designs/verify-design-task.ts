import { verifyDefinition } from "../../../graders/worksheets/index.ts";
import { readSystem, type SystemVerification } from "../../../graders/designs/index.ts";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { readIndex } from "../../../graders/katas/index.ts";
import type { Library } from "../../../graders/model/index.ts";
import {
  lessonNames,
  missingFlawIds,
  readLesson,
  readPackLessons,
  sectionsOf,
  verifyFlaws,
} from "../../../graders/study/index.ts";

/** Verifies a definition, with its answer, its other designs, its walk-through and its flaws. */
export async function verifyDesignTask(
  library: Library,
  file: string,
): Promise<SystemVerification> {
  const ofPacks = readPackLessons(library);
  const hasLesson = ({ chapter, heading }: { chapter: string; heading?: string }): boolean => {
    const lesson = lessonNames(PACKAGE_ROOT).includes(chapter)
      ? readLesson(PACKAGE_ROOT, chapter)
      : ofPacks.find(({ name }) => name === chapter);
    if (lesson === undefined) return false;
    return heading === undefined || sectionsOf(lesson).some(({ title }) => title === heading);
  };
  const result = await verifyDefinition(file, await readIndex(library), hasLesson);
  // Skips the flaw drills if there are findings already. The drills are edits of the answer, so they would repeat
  // its faults.
  if (result.findings.length > 0) return result;
  const findings = verifyFlaws(file, readSystem(file), hasLesson);
  const missingIds = findings.length > 0 ? [] : missingFlawIds(file);
  return { ...result, findings, remarks: [...result.remarks, ...missingIds] };
}
