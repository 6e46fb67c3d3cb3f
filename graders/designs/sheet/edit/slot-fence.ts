import { parseWorksheet } from "../document/parse-worksheet.ts";
import type { SlotId } from "../document/slots.ts";
import { blocksOf, type Fence } from "./edit-lines.ts";

/** The code block of a part, such as the data model. Undefined if the part is written outside any block. */
export function slotFence(sheet: string, id: SlotId): Fence | undefined {
  const slot = parseWorksheet(sheet).slots.get(id);
  const block = blocksOf(sheet).find(({ kind, line }) => kind === "fence" && line === slot?.line);
  return block && { line: block.line, length: block.lines.length };
}
