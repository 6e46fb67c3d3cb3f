import { applyPatch, createPatch } from "diff";
import {
  isArranged,
  readPositions,
  writePositions,
} from "../../../designs/sheet/edit/positions.ts";
import { editSketch, readSketch } from "../../../designs/sheet/edit/sketch.ts";
import { seededNumber } from "../choose-follow-up.ts";

/* The candidate may drag boxes and sketch while the assistant draws, so neither is part of a revision. */

/** A short name for what a sheet says. */
export function revisionOf(sheet: string): string {
  return `r${seededNumber(0, withoutHandwork(sheet)).toString(36)}`;
}

export function undoPatch(before: string, after: string): string {
  return createPatch("worksheet.md", withoutHandwork(after), withoutHandwork(before));
}

/** Keeps later edits elsewhere in the sheet. Undefined if the patch's own lines have changed since. */
export function undone(sheet: string, patch: string): string | undefined {
  const text = applyPatch(withoutHandwork(sheet), patch);
  if (text === false) return undefined;
  return editSketch(writePositions(text, readPositions(sheet), isArranged(sheet)), () =>
    readSketch(sheet),
  );
}

function withoutHandwork(sheet: string): string {
  return editSketch(writePositions(sheet, new Map()), () => readSketch(""));
}
