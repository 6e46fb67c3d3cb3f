import { PASS_MARK_PERCENT } from "../../review/points/pass-mark.ts";
import type { WorksheetReport } from "../../review/points/worksheet-report.ts";
import type { Subject } from "../../review/verdict/subject.ts";
import { parseDesignFile, parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import { NO_DESIGN } from "../../sheet/document/read-design-parts.ts";
import { modelAnswer } from "../../sheet/model-answer.ts";
import { createVariant } from "../../task/variant.ts";
import { blueprintOf, type DesignSheet, withSizes } from "./design-file.ts";
import type { Formats } from "./formats.ts";
import { excuseForKey, excuseForStep } from "./harmless-mutants.ts";
import { type Mutant, mutantsOf } from "./mutants.ts";
import { namedColumns } from "./named-columns.ts";

/** A mutant of a task's answer. */
export interface AnswerMutant extends Mutant {
  /** The ID of the entity whose table is changed. */
  readonly entity: string | undefined;
  /** Why mutants of its kind break no guarantee, if that is so. */
  readonly excuse: string | undefined;
  /** Grades the mutant, with enough machines for its load. */
  readonly grade: () => WorksheetReport;
}

/** Mutates the steps of a task's answer, its indexes, and the columns that a step or the task names. */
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
  const beforeTables = [...task.answer.split("\n"), "## Data model", "```"];
  const answer = [...beforeTables, modelAnswer(system).dataModel, "```"].join("\n");
  const blueprint = blueprintOf(subject, sheetOf(answer));
  const options = { hints: false, threshold: PASS_MARK_PERCENT, edition: edition.number };
  const mutants: AnswerMutant[] = [];
  for (const mutant of mutantsOf(answer)) {
    const { kind, line, name = "", text } = mutant;
    const entity = system.entities[line - beforeTables.length - 1];
    if (kind === "column" && (entity === undefined || !namedColumns(blueprint, entity).has(name)))
      continue;
    mutants.push({
      ...mutant,
      entity: entity?.id,
      excuse:
        entity === undefined
          ? excuseForStep(blueprint, mutant)
          : excuseForKey(blueprint, entity, mutant),
      grade: () => formats.grade(system, withSizes(subject, sheetOf(text)), options),
    });
  }
  return mutants;
}

/** What becomes of a mutant. One that is `questioned` cannot pass before its author answers a question. */
export type Fate = "excused" | "unreadable" | "killed" | "questioned" | "survives";

/** Grades a mutant. A mutant that only loses points survives. */
export function fateOf({ excuse, grade }: AnswerMutant): Fate {
  const { reached, design } = grade();
  if (design?.problems.length !== 0) return "unreadable";
  if (reached) return excuse === undefined ? "survives" : "excused";
  const findings = design.checks.flatMap(({ faults }) => faults);
  return findings.some(({ isGate, isQuestion }) => isGate && isQuestion !== true)
    ? "killed"
    : "questioned";
}
