import { readBoard } from "../../../designs/sheet/edit/read-board.ts";
import { inferredSteps } from "../../../designs/sheet/trace/calls.ts";

/** The lines of the steps that kata filled in, and to which the author has added nothing. A typed sheet has none. */
export function inferredLines(text: string): number[] {
  const board = readBoard(text);
  if (board.sketch.arrows.length === 0) return [];
  const steps = board.diagrams.flatMap((diagram) => [...inferredSteps(board, diagram)]);
  return steps.filter((step) => !step.text.includes("[")).map(({ line }) => line);
}
