import { isWorksheetText } from "../../../../graders/worksheets/index.ts";
import { decodeLossy, MAX_BYTES } from "../../../../graders/model/index.ts";

/** The file drops that the board has seen. The page's drop handler skips these, unless the file is a worksheet. */
export const DROPPED_ON_BOARD = new WeakSet<DataTransfer>();

/** Undefined if the file is too large. */
export async function bytesOfFile(file: File): Promise<Uint8Array | undefined> {
  return file.size > MAX_BYTES.drawing ? undefined : new Uint8Array(await file.arrayBuffer());
}

export async function isWorksheetFile(file: File | undefined): Promise<boolean> {
  const bytes = file && (await bytesOfFile(file).catch(() => undefined));
  return bytes !== undefined && isWorksheetText(decodeLossy(bytes));
}
