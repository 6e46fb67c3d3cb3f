import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import type { WorksheetReport } from "../points/worksheet-report.ts";
import { calculateSheet } from "../verdict/calculate-sheet.ts";
import type { Subject } from "../verdict/subject.ts";
import { findingsOf } from "./findings.ts";
import { leftToDo } from "./left-to-do.ts";
import { type Loss, lossesOf } from "./losses.ts";
import { listed, type ListedToDo } from "./to-do.ts";
import { withstoodEvents } from "./withstood-events.ts";
import { withOwnParams } from "../verdict/in-own-words.ts";

/** What a grade means for its author: what is left to do, or else where points were lost. */
export interface Review {
  readonly toDo: readonly ListedToDo[];
  readonly losses: readonly Loss[];
  /** The labels of the failure scenarios that the design survives. Empty until the worksheet passes. */
  readonly withstood: readonly string[];
}

export const NO_REVIEW: Review = { toDo: [], losses: [], withstood: [] };

export function reviewOf(subject: Subject, sheet: Worksheet, report: WorksheetReport): Review {
  if (report.design === null) return NO_REVIEW;
  const calculation = calculateSheet(subject, sheet);
  const findings = findingsOf(report.design, calculation, subject.format);
  return {
    toDo: withOwnParams(
      calculation.blueprint,
      leftToDo(report, calculation.blueprint, findings).map(listed),
    ),
    losses: lossesOf(report),
    withstood: withstoodEvents(report, calculation),
  };
}
