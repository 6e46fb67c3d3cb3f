import type { DesignTask } from "../../../../graders/worksheet/definition/design-parts.ts";
import { parseMessage } from "../../../../graders/worksheet/design/read/message.ts";
import {
  type TypedStep,
  typedSteps,
} from "../../../../graders/worksheet/design/read/typed-steps.ts";
import type { Link } from "../board/lay-out.ts";
import { type Board, type Step, findBox } from "../../../../graders/worksheet/board/read-board.ts";
import type { Ends } from "../text/trace-click.ts";

export function endsOf(board: Board, link: Link | undefined): Ends | undefined {
  const [from, to] = [findBox(board, link?.from), findBox(board, link?.to)];
  return from && to && { from, to };
}

/** What a step does, as the grader reads it. Empty if it is not exact. */
export function typedParts(board: Board, task: DesignTask, step: Step): TypedStep[] {
  const ends = endsOf(board, step);
  return (ends && typedSteps(ends, parseMessage(step.text), task)) ?? [];
}

export function isWrite(step = ""): boolean {
  return /^(?:write|delete)\b/.test(step);
}
