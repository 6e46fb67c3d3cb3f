import type { Calculation } from "../calculate/calculation.ts";
import { boxTable } from "../render/box-table.ts";
import { type ReportedFinding, findingsOf } from "../review/advice/findings.ts";
import { FORMAT_3 } from "../review/format-3.ts";
import { blueprintFor } from "../review/verdict/blueprint-for.ts";
import { calculateInBudget, calculateSheet } from "../review/verdict/calculate-sheet.ts";
import type { DesignVerdict } from "../review/verdict/design-verdict.ts";
import { judgeDesign } from "../review/verdict/judge-design.ts";
import { subjectFor } from "../review/verdict/subject-for.ts";
import type { Subject } from "../review/verdict/subject.ts";
import { withStepsSettled } from "../review/verdict/with-steps-settled.ts";
import { parseWorksheet } from "../sheet/document/parse-worksheet.ts";
import { type Board, readSheet } from "../sheet/edit/read-board.ts";
import { modelAnswer } from "../sheet/model-answer.ts";
import type { Overrides } from "../task/assumption-values.ts";
import type { DesignTask } from "../task/design-parts.ts";
import { editionForGuidedWork } from "../task/editions/task-in-edition.ts";
import type { System } from "../task/system.ts";
import { createVariant, type Variant } from "../task/variant.ts";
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
  readonly findings: readonly ReportedFinding[];
}

export type RenderBlank = (variant: Variant, edition: number) => string;

const MAX_VARIANTS = 20;

/** Judges drafts as any sheet is judged, once kata has sized the boxes whose sizes are open. */
export function draftJudge(
  system: System,
  task: DesignTask,
  renderBlank: RenderBlank,
): (draft: Draft, overrides: Overrides, playsIncidents?: boolean) => Judged {
  const { api } = modelAnswer(system);
  const edition = editionForGuidedWork(task);
  const setUp = memoized((overrides) => {
    const variant = createVariant(system, JSON.parse(overrides) as Overrides);
    const subject = subjectFor(system, task, variant.values, FORMAT_3, edition);
    return { subject, blank: renderBlank(variant, edition) };
  }, MAX_VARIANTS);
  return (draft, overrides, playsIncidents = false) => {
    const { subject, blank } = setUp(JSON.stringify(overrides));
    const unsized = draftSheet(blank, draft, task, api);
    const sizes = calculateInBudget(subject, blueprintFor(subject, parseWorksheet(unsized)));
    const { problems, proposals } = sizes.blueprint.design;
    const isRead = problems.length + proposals.length === 0;
    const sheet = isRead ? withBoxTable(unsized, boxTable(sizes, false)) : unsized;
    const { worksheet, board } = readSheet(sheet);
    const calculation = calculateSheet(subject, worksheet);
    const verdict = withStepsSettled(
      judgeDesign(subject, worksheet, { skipsIncidents: !playsIncidents }),
    );
    const findings = findingsOf(verdict, calculation, FORMAT_3);
    return { draft, sheet, board, subject, calculation, verdict, findings };
  };
}
