import { formatOf } from "../../compat/format-of.ts";
import type { Calculation } from "../../designs/calculate/calculation.ts";
import type { Plan } from "../../designs/calculate/plan.ts";
import { spreadOf } from "../../designs/calculate/shard-key.ts";
import type { Condition } from "../../designs/definition/condition.ts";
import type { System } from "../../designs/definition/system.ts";
import { parseWorksheet } from "../../designs/document/parse-worksheet.ts";
import { readAssumptions } from "../../designs/grading/estimates/own-assumptions.ts";
import type { WorksheetReport } from "../../designs/grading/worksheet-report.ts";
import { calculateSheet } from "../../designs/judge/calculate-sheet.ts";
import { calculateOurs } from "../../designs/judge/our-design.ts";
import { subjectFor } from "../../designs/judge/subject-for.ts";
import { holds, matchesOf } from "../../designs/rules/correctness/conditions.ts";
import { completeSheet, gradeNow } from "./grade-round.ts";
import type { Session } from "./session.ts";
import type { SheetView } from "./sheet-view.ts";

/** The candidate's design as the round stands, with its grade. */
export interface OwnDesign extends Calculation {
  readonly system: System;
  readonly report: WorksheetReport;
  /** The design of the answer sheet, under the same assumptions. */
  readonly ours: Plan;
}

const known = new WeakMap<WorksheetReport, OwnDesign>();

/** Undefined for a system that has no design to compute. */
export function ownDesign(session: Session, sheet: SheetView): OwnDesign | undefined {
  const { system, change } = session;
  const { design: task } = system;
  if (task === undefined) return undefined;
  const report = gradeNow(session, sheet.text);
  if (!known.has(report)) {
    const worksheet = parseWorksheet(completeSheet(session, sheet.text));
    const { edition = 1 } = worksheet.front ?? {};
    const { values } = readAssumptions(system, worksheet, change?.set);
    const subject = subjectFor(system, task, values, formatOf(task), edition);
    const ours = calculateOurs(subject).plan;
    known.set(report, { ...calculateSheet(subject, worksheet), system, report, ours });
  }
  return known.get(report);
}

/** Whether the sheet itself shows this. Unlike a grade, it takes nothing that is left open on trust. */
export function shows(plan: Plan, condition: Condition): boolean {
  if ("data" in condition)
    return plan.design.boxes.some((box) =>
      condition.shardKey.includes(spreadOf(plan, box, condition.data)?.key ?? ""),
    );
  if (!("before" in condition)) return holds(plan, condition) === true;
  return matchesOf(plan, condition).some(({ answer }) => answer === true) !== condition.isAbsent;
}
