import { decodeWorksheet } from "../../../../graders/designs/index.ts";
import { isWorksheetText } from "../../../../graders/worksheets/index.ts";
import { MAX_BYTES } from "../../../../graders/model/index.ts";

/** The dropped files that a board has seen. A page that opens worksheets leaves the others among them to the board. */
export const DROPPED_ON_BOARD = new WeakSet<DataTransfer>();

/** The text of a file, in any encoding that editors use. Undefined if the file is too large. */
export async function textOfFile(file: File): Promise<string | undefined> {
  if (file.size > MAX_BYTES.drawing) return undefined;
  return decodeWorksheet(new Uint8Array(await file.arrayBuffer()));
}

export async function isWorksheetFile(file: File | undefined): Promise<boolean> {
  const text = file && (await textOfFile(file).catch(() => undefined));
  return isWorksheetText(text ?? "");
}
