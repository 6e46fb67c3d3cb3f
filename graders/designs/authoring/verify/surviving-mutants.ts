import { PASS_MARK_PERCENT } from "../../review/points/pass-mark.ts";
import type { WorksheetReport } from "../../review/points/worksheet-report.ts";
import type { Subject } from "../../review/verdict/subject.ts";
import { parseDesignFile, parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import { NO_DESIGN } from "../../sheet/document/read-design-parts.ts";
import { modelAnswer } from "../../sheet/model-answer.ts";
import { createVariant } from "../../task/variant.ts";
import { blueprintOf, type DesignSheet, withSizes } from "./design-file.ts";
import type { Formats } from "./formats.ts";
import { excuseFor } from "./harmless-mutants.ts";
import { type Mutant, mutantsOf } from "./mutants.ts";

/** A mutant of a task's answer. */
export interface AnswerMutant extends Mutant {
  /** Why mutants of its kind break no guarantee, if that is so. */
  readonly excuse: string | undefined;
  /** Grades the mutant, with enough machines for its load. */
  readonly grade: () => WorksheetReport;
}

/** Mutates the steps of a task's answer, and its tables, whose lines follow those of `answer.md`. */
export function mutateAnswer(subject: Subject, formats: Formats): AnswerMutant[] {
  const { system, task, edition } = subject;
  const variant = createVariant(system);
  const model = parseWorksheet(
    formats.render({ variant, audience: "answers", prefix: "decimal", hints: false, katas: [] }),
  );
  const sheetOf = (text: string): DesignSheet => {
    const { design = NO_DESIGN, slots } = parseDesignFile(text);
    return { ...model, design, slots: new Map([...model.slots, ...slots]) };
  };
  const answer = [task.answer, "## Data model", "```", modelAnswer(system).dataModel, "```"].join(
    "\n",
  );
  const blueprint = blueprintOf(subject, sheetOf(answer));
  const options = { hints: false, threshold: PASS_MARK_PERCENT, edition: edition.number };
  return mutantsOf(answer).map((mutant) => ({
    ...mutant,
    excuse: excuseFor(blueprint, mutant),
    grade: () => formats.grade(system, withSizes(subject, sheetOf(mutant.text)), options),
  }));
}

/** Whether a mutant has no excuse, and kata neither fails it, asks about it nor takes points for it. */
export function survives({ excuse, grade }: AnswerMutant): boolean {
  if (excuse !== undefined) return false;
  const { reached, total } = grade();
  return reached && total.points === total.of;
}
