import { plainArrowsOf } from "./board-contents.ts";
import type { Dialect } from "./dialect.ts";
import { dropMisses } from "./drop-misses.ts";
import { removeStep, stepsWithReplies } from "./edit-steps.ts";
import { keepDrawing } from "./keep-drawing.ts";
import { readBoard, type Step } from "./read-board.ts";
import { editSketch, type PlainArrow } from "./sketch.ts";

/** Adds an arrow, unless it already exists or is a self-loop. */
export function addArrow(text: string, { from, to }: PlainArrow): string {
  const isShown = plainArrowsOf(readBoard(text)).some((arrow) => isSameArrow(arrow, { from, to }));
  if (isShown || from === to) return text;
  return editSketch(text, ({ arrows }) => ({ arrows: [...arrows, { from, to }] }));
}

/** Removes an arrow and its steps, but keeps the data rows that the steps named. */
export function removeArrow(text: string, arrow: PlainArrow, dialect: Dialect): string {
  const isRemoved = (step: Step): boolean => isAlong(step, arrow);
  let result = dropMisses(text, isRemoved, dialect);
  for (const step of stepsWithReplies(readBoard(result), isRemoved).toReversed())
    result = removeStep(result, step);
  return withoutSketched(keepDrawing(text, result, dialect), arrow);
}

/** Reverses an arrow and removes its steps, which would be meaningless in the other direction. */
export function reverseArrow(text: string, { from, to }: PlainArrow, dialect: Dialect): string {
  return addArrow(removeArrow(text, { from, to }, dialect), { from: to, to: from });
}

export function isAlong(step: Step, arrow: PlainArrow): boolean {
  return !step.isReply && isSameArrow(step, arrow);
}

export function withoutSketched(text: string, arrow: PlainArrow): string {
  return editSketch(text, ({ arrows }) => ({
    arrows: arrows.filter((other) => !isSameArrow(other, arrow)),
  }));
}

function isSameArrow(a: PlainArrow, b: PlainArrow): boolean {
  return a.from === b.from && a.to === b.to;
}
