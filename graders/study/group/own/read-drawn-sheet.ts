import { parseWorksheet } from "../../../designs/syntax/document/parse-worksheet.ts";
import { isDrawn } from "../../../designs/syntax/document/read-design-parts.ts";
import { isInside } from "../../../files/canonical-path.ts";
import { warnIfDamaged } from "../../../files/state-file.ts";
import type { Context } from "../../../model/context.ts";
import { readSheetFile } from "../../../rounds/design/read-sheet-file.ts";
import type { SharedDesign } from "../files/share-details.ts";

/** Reads a worksheet, unless it is outside the workspace, is damaged, or has no drawing. */
export function readDrawnSheet(
  ctx: Context,
  workspace: string,
  file: string,
): SharedDesign | undefined {
  const sheet = isInside(workspace, file)
    ? (warnIfDamaged(ctx, () => readSheetFile(file)) ?? "")
    : "";
  const { front, design } = parseWorksheet(sheet);
  if (front === undefined || design === undefined || !isDrawn(design)) return undefined;
  return { system: front.system, sheet };
}
