import { type Finding, findingsOf } from "../advice/findings.ts";
import type { Calculation } from "../calculate/calculation.ts";
import type { Overrides } from "../definition/assumption-values.ts";
import type { DesignTask } from "../definition/design-parts.ts";
import type { System } from "../definition/system.ts";
import { type Variant, createVariant } from "../definition/variant.ts";
import { parseWorksheet } from "../document/parse-worksheet.ts";
import { type Board, readSheet } from "../edit/read-board.ts";
import { editionForNewSheets } from "../editions/task-in-edition.ts";
import { FORMAT_3 } from "../format-3.ts";
import { calculateSheet } from "../judge/calculate-sheet.ts";
import type { DesignVerdict } from "../judge/design-verdict.ts";
import { judgeDesign } from "../judge/judge-design.ts";
import { subjectFor } from "../judge/subject-for.ts";
import type { Subject } from "../judge/subject.ts";
import { boxTable } from "../render/box-table.ts";
import { modelAnswer } from "../render/model-answer.ts";
import { memoized } from "../text/memoized.ts";
import { draftSheet, withBoxTable } from "./draft-sheet.ts";
import type { Draft } from "./draft.ts";

/** A draft as a sheet, with all that kata computes about it. */
export interface Judged {
  readonly draft: Draft;
  readonly sheet: string;
  readonly board: Board;
  readonly subject: Subject;
  readonly calculation: Calculation;
  readonly verdict: DesignVerdict;
  readonly findings: readonly Finding[];
}

export type RenderBlank = (variant: Variant) => string;

const MAX_VARIANTS = 20;

/** Judges drafts as any sheet is judged, once kata has sized the boxes whose sizes are open. */
export function draftJudge(
  system: System,
  task: DesignTask,
  renderBlank: RenderBlank,
): (draft: Draft, overrides: Overrides) => Judged {
  const { api } = modelAnswer(system);
  const edition = editionForNewSheets(task, FORMAT_3);
  const setUp = memoized((overrides) => {
    const variant = createVariant(system, JSON.parse(overrides) as Overrides);
    const subject = subjectFor(system, task, variant.values, FORMAT_3, edition);
    return { subject, blank: renderBlank(variant) };
  }, MAX_VARIANTS);
  return (draft, overrides) => {
    const { subject, blank } = setUp(JSON.stringify(overrides));
    const unsized = draftSheet(blank, draft, task, api);
    const sizes = calculateSheet(subject, parseWorksheet(unsized));
    const { problems, proposals } = sizes.plan.design;
    const isRead = problems.length + proposals.length === 0;
    const sheet = isRead ? withBoxTable(unsized, boxTable(sizes, false)) : unsized;
    const { worksheet, board } = readSheet(sheet);
    const calculation = calculateSheet(subject, worksheet);
    const verdict = judgeDesign(subject, worksheet);
    const findings = findingsOf(verdict, calculation, FORMAT_3);
    return { draft, sheet, board, subject, calculation, verdict, findings };
  };
}
