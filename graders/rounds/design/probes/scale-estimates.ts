import { formatQuantity } from "../../../designs/quantity/format-quantity.ts";
import type { Overrides } from "../../../designs/task/assumption-values.ts";
import { completeSheet, gradeNow, gradeSheet } from "../grade-round.ts";
import type { UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { writtenAnswer } from "../spoken-answers.ts";

/**
 * Nobody asks for the estimates again after a twist, so the interviewer moves each by as much as its true value moves.
 * @param session before the twist
 */
export function scaleEstimates(session: Session, sheet: SheetView, set: Overrides): UntimedEvent[] {
  if (Object.keys(set).length === 0) return [];
  const before = gradeNow(session, sheet.text).estimates.rows;
  const after = gradeSheet(session, completeSheet(session, sheet.text), set).estimates.rows;
  const events: UntimedEvent[] = [];
  for (const { id, kind, value, expected } of before) {
    const moved = after.find((row) => row.id === id);
    // A formula that names the assumption has moved by itself.
    if (value === undefined || moved?.value !== value || moved.expected === expected) continue;
    const row = { part: "estimate", id } as const;
    const text = formatQuantity((value * moved.expected) / expected, kind);
    const replaces = writtenAnswer(sheet.text, row);
    events.push({ kind: "spoken", answer: { ...row, text, replaces, isScaled: true } });
  }
  return events;
}
