import { useState } from "react";
import type { Sheet } from "./use-sheet.ts";

/** The sheet as it was when the editor opened. A change takes several picks, and only the whole change is graded. */
export function useHeldSheet(sheet: Sheet, isHeld: boolean): Sheet {
  const [held, setHeld] = useState<Pick<Sheet, "text" | "boxIds" | "openCount">>();
  const { text, boxIds, openCount } = sheet;
  const isCurrent = held?.openCount === openCount;
  if (isHeld && !isCurrent) setHeld({ text, boxIds, openCount });
  if (!isHeld && held !== undefined) setHeld(undefined);
  return isHeld && held && isCurrent ? { ...sheet, ...held } : sheet;
}
