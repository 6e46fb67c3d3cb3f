import type { BoardStep } from "../../../designs/syntax/board/read-board.ts";
import { attributePhrases } from "../../../designs/syntax/drawing/print-phrase.ts";
import { splitLabel } from "../../../designs/syntax/reader/split-label.ts";
import { isSameName } from "../../../designs/text/names.ts";
import { partText } from "../../../editor/edit/edit-label.ts";
import { type LinePlace, readingAt } from "../../../editor/line/step-line.ts";

/** The attributes that describe the call, and that no statement can express. */
const OF_THE_CALL = ["key", "timeout", "retries", "backoff", "fail"];

/**
 * The line that gives a step's operation on `data` its statement, and keeps the rest of the step. Otherwise an answer
 * about `read seats + write bookings with an idempotency key` would also undo the answer to another challenge.
 */
export function withRestOfStep(
  statement: string,
  data: string,
  place: LinePlace,
  step: BoardStep,
): string {
  const { parts } = readingAt(place, step);
  const asked = parts.length === 1 ? parts[0] : parts.find((it) => isSameName(it.data, data));
  if (asked === undefined || splitLabel(statement).statements.length > 1) return statement;
  const kept = [...asked.attributes].filter(([name]) => OF_THE_CALL.includes(name));
  const clauses = attributePhrases(Object.fromEntries(kept)).filter(
    (it) => !statement.includes(it),
  );
  const own = [statement.replace(/;$/, ""), ...clauses].join(", ");
  return parts.map((it) => (it === asked ? own : partText(step, it))).join(" + ");
}
