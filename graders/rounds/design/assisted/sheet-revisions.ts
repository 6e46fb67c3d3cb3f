import { applyPatch, createPatch } from "diff";
import { readPositions, writePositions } from "../../../designs/sheet/edit/positions.ts";
import { seededNumber } from "../choose-follow-up.ts";

/* The candidate may drag boxes around while the assistant draws, so positions are no part of a revision. */

/** A short name for what a sheet says. */
export function revisionOf(sheet: string): string {
  return `r${seededNumber(0, withoutPositions(sheet)).toString(36)}`;
}

export function undoPatch(before: string, after: string): string {
  return createPatch("worksheet.md", withoutPositions(after), withoutPositions(before));
}

/** Keeps later edits elsewhere in the sheet. Undefined if the patch's own lines have changed since. */
export function undone(sheet: string, patch: string): string | undefined {
  const text = applyPatch(withoutPositions(sheet), patch);
  return text === false ? undefined : writePositions(text, readPositions(sheet));
}

function withoutPositions(sheet: string): string {
  return writePositions(sheet, new Map());
}
