import type { MemberDesign } from "./column.ts";

/** As on its owner's whiteboard, a design shows no score until it passes. */
export function pointsText({ points, passes, isFinished }: MemberDesign): string {
  if (passes) return `${points} points, passes`;
  return isFinished ? "Fails" : "Not finished";
}
