import type { KnownKatas } from "../designs/authoring/verify/check-katas.ts";
import type { HasLesson } from "../designs/authoring/verify/check-walk-through.ts";
import { designChecks } from "../designs/authoring/verify/design-checks.ts";
import type { Formats } from "../designs/authoring/verify/formats.ts";
import {
  type SystemVerification,
  verifySystem,
} from "../designs/authoring/verify/verify-system.ts";
import { formatOf } from "./format-of.ts";
import { gradeWorksheet } from "./grade-worksheet.ts";
import { keywordChecks } from "./keywords/keyword-checks.ts";
import { renderMarkdown, renderBlank } from "./render-markdown.ts";
import { atVersion } from "./worksheet-versions.ts";

export const FORMATS: Formats = {
  atVersion,
  render: renderMarkdown,
  renderBlank,
  grade: gradeWorksheet,
  checksOf: (system) =>
    system.design === undefined
      ? keywordChecks(system)
      : designChecks(system, system.design, formatOf(system.design)),
};

/** Verifies a definition of any format. */
export function verifyDefinition(
  file: string,
  katas: KnownKatas,
  hasLesson: HasLesson = () => true,
): Promise<SystemVerification> {
  return verifySystem(file, FORMATS, katas, hasLesson);
}
