import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Short files that take long. vitest starts large files first, and these would run last, beside an idle core. */
const LONGEST =
  /\/(verify-systems|site-python|site-grading|readable-stages|wrong-designs|promise)\.test\.ts$/;

/** Starts the longest files of each project first. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const projects = [...new Set(sorted.map(({ project }) => project))];
    const placeOf = ({ project, moduleId }: TestSpecification): number =>
      2 * projects.indexOf(project) + (LONGEST.test(moduleId) ? 0 : 1);
    return sorted.toSorted((a, b) => placeOf(a) - placeOf(b));
  }
}
