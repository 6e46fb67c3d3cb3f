import { readSystem } from "../designs/authoring/open/read-system.ts";
import type { KnownKatas } from "../designs/authoring/verify/check-katas.ts";
import type { HasLesson } from "../designs/authoring/verify/check-walk-through.ts";
import type { Formats } from "../designs/authoring/verify/formats.ts";
import { passingEdits } from "../designs/authoring/verify/passing-edits.ts";
import {
  type SystemVerification,
  verifySystem,
} from "../designs/authoring/verify/verify-system.ts";
import type { Finding } from "../model/finding.ts";
import { gradeWorksheet } from "./grade-worksheet.ts";
import { renderMarkdown, renderBlank } from "./render-markdown.ts";

export const FORMATS: Formats = {
  render: renderMarkdown,
  renderBlank,
  grade: gradeWorksheet,
};

export function verifyDefinition(
  file: string,
  katas: KnownKatas,
  hasLesson: HasLesson = () => true,
): Promise<SystemVerification> {
  return verifySystem(file, FORMATS, katas, hasLesson);
}

/** Remarks on the one-line edits of a verified definition's answer that still pass. */
export function listPassingEdits(file: string): Finding[] {
  const system = readSystem(file);
  return passingEdits(file, system, system.design, FORMATS);
}
