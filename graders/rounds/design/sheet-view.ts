import { parseWorksheet } from "../../designs/syntax/document/parse-worksheet.ts";
import { isDrawn } from "../../designs/syntax/document/read-design-parts.ts";
import { SLOT_IDS } from "../../designs/syntax/document/slots.ts";

/** The worksheet that is being filled in, as it is now. */
export interface SheetView {
  readonly text: string;
  /** The session time of the last edit on the whiteboard, even if `text` does not have it yet. */
  readonly editedAtMs?: number;
  /** Whether the row or slot with this ID is blank. */
  isBlank(id: string): boolean;
}

/** If the text is not a worksheet, every part is blank. */
export function viewSheet(text: string): SheetView {
  const { design, slots, rows } = parseWorksheet(text);
  const isSlotBlank = (id: string): boolean => {
    if (id === "diagram" && design !== undefined) return !isDrawn(design);
    const slot = SLOT_IDS.find((known) => known === id);
    return slot === undefined || (slots.get(slot)?.body ?? "").trim() === "";
  };
  return {
    text,
    isBlank: (id) => {
      const row = rows.get(id);
      return row === undefined ? isSlotBlank(id) : row.answer === "" && row.how === "";
    },
  };
}
