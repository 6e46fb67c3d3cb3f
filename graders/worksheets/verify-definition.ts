import { readSystem } from "../designs/authoring/open/read-system.ts";
import type { KnownKatas } from "../designs/authoring/verify/check-katas.ts";
import type { HasLesson } from "../designs/authoring/verify/check-walk-through.ts";
import { designChecks } from "../designs/authoring/verify/design-checks.ts";
import type { Formats } from "../designs/authoring/verify/formats.ts";
import { passingEdits } from "../designs/authoring/verify/passing-edits.ts";
import {
  type SystemVerification,
  verifySystem,
} from "../designs/authoring/verify/verify-system.ts";
import type { Finding } from "../model/finding.ts";
import { hasTypedSteps } from "../designs/task/typed-steps.ts";
import { formatOf } from "./format-of.ts";
import { gradeWorksheet } from "./grade-worksheet.ts";
import { keywordChecks } from "../compat/format-1/keyword-checks.ts";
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

/** Remarks on the one-line edits of a verified definition's answer that still pass. Only typed steps are edited. */
export function listPassingEdits(file: string): Finding[] {
  const system = readSystem(file);
  const { design: task } = system;
  if (task === undefined || !hasTypedSteps(task)) return [];
  return passingEdits(file, system, task, formatOf(task), FORMATS);
}
