import { useState } from "react";
import type { Sheet } from "./use-sheet.ts";

/**
 * The sheet as it was before the editor opened. A change takes several picks, and only the whole change is graded. An
 * edit that opens the editor, such as a new box, is part of that change.
 */
export function useHeldSheet(sheet: Sheet, isHeld: boolean): Sheet {
  const { text, boxIds, openCount } = sheet;
  const [held, setHeld] = useState({ text, boxIds, openCount });
  const isCurrent = isHeld && held.openCount === openCount;
  if (!isCurrent && (held.text !== text || held.openCount !== openCount))
    setHeld({ text, boxIds, openCount });
  return isCurrent ? { ...sheet, ...held } : sheet;
}
