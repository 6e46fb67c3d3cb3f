import type { Overrides } from "../../designs/problem/assumption-values.ts";
import { parseWorksheet } from "../../designs/syntax/document/parse-worksheet.ts";
import { gradeWorksheet } from "../../worksheets/grade-worksheet.ts";
import type { WorksheetReport } from "../../designs/judge/points/worksheet-report.ts";
import type { Session } from "./session.ts";
import { withSpokenAnswers } from "./spoken-answers.ts";
import { PASS_MARK_PERCENT } from "../../designs/judge/points/pass-mark.ts";

/** Cache of recent grades. The interviewer polls the worksheet every few seconds, and it seldom changes. */
const lastGrades = new WeakMap<Session, Map<string, WorksheetReport>>();
/** Cache size. Each edit is compared with the previous version and with the first design. */
const KEPT_GRADES = 4;

/** The worksheet plus the answers given in the conversation. */
export function completeSheet({ spoken }: Session, text: string): string {
  return withSpokenAnswers(text, spoken.values());
}

/** Grades the worksheet with the session's spoken answers and the twist's numbers. */
export function gradeNow(session: Session, text: string): WorksheetReport {
  const key = JSON.stringify([session.twist, [...session.spoken.values()], text]);
  const kept = lastGrades.get(session) ?? new Map<string, WorksheetReport>();
  const report =
    kept.get(key) ?? gradeSheet(session, completeSheet(session, text), session.change?.set);
  kept.delete(key);
  lastGrades.set(session, new Map([...kept.set(key, report)].slice(-KEPT_GRADES)));
  return report;
}

/** @param unasked the IDs of the challenges whose open runs cost nothing */
export function gradeSheet(
  { system }: Session,
  text: string,
  set: Overrides = {},
  unasked: readonly string[] = [],
): WorksheetReport {
  return gradeWorksheet(system, parseWorksheet(text), {
    reveal: true,
    threshold: PASS_MARK_PERCENT,
    set,
    unasked,
  });
}
