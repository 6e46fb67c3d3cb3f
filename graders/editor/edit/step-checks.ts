import { parseCheck } from "../../designs/syntax/checks/parse-check.ts";

const NOTE = /^\s*note\s+(?:left|right|over)\b[^:]*:(.*)/i;

/**
 * The checks in the notes directly below a step, such as `Note over API: stop if status = 'sold'`. They test what that
 * step has returned, so they move with it.
 * @param line the step's line number, which starts at 1
 */
export function checksBelow(lines: readonly string[], line: number): string[] {
  const notes = lines.slice(line).map((it) => NOTE.exec(it)?.[1]?.trim() ?? "");
  const count = notes.findIndex((it) => parseCheck(it) === undefined);
  return notes.slice(0, count < 0 ? undefined : count);
}
