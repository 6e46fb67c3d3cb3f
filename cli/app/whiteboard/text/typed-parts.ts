import {
  type Board,
  type Box,
  type DesignTask,
  findBox,
  parseMessage,
  type Step,
  type TypedStep,
  typedSteps,
} from "../../../../graders/designs/index.ts";
import type { Link } from "../layout/link.ts";

export interface Ends {
  readonly from: Box;
  readonly to: Box;
}

export function endsOf(board: Board, link: Link | undefined): Ends | undefined {
  const [from, to] = [findBox(board, link?.from), findBox(board, link?.to)];
  return from && to && { from, to };
}

/** A step's operations, as the grader parses them. Empty if the step is not in the typed notation. */
export function typedParts(board: Board, task: DesignTask, step: Step): TypedStep[] {
  const ends = endsOf(board, step);
  return (ends && typedSteps(ends, parseMessage(step.text), task)) ?? [];
}

export function isWrite(step = ""): boolean {
  return /^(?:write|delete)\b/.test(step);
}
