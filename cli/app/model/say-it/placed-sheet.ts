import { isArranged, readBoard, writePositions } from "../../../../graders/designs/index.ts";
import { keepingPlaces } from "../../whiteboard/layout/keep-places.ts";
import { tidiedUp } from "../../whiteboard/layout/tidy-up.ts";

/** The proposed sheet, with a place for each box. The old boxes stay where they are, unless most boxes are new. */
export function placedSheet(before: string, proposed: string): string {
  const isMostlyNew = readBoard(proposed).boxes.length > 2 * readBoard(before).boxes.length;
  if (isMostlyNew && !isArranged(before)) return tidiedUp(proposed);
  return keepingPlaces(() => proposed)(before);
}

/** Whether two sheets differ at most in where their boxes are. */
export function isSameDesign(a: string, b: string): boolean {
  return a === b || writePositions(a, new Map()) === writePositions(b, new Map());
}
