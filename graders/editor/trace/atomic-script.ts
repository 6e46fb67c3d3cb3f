import { type BoardStep, type Diagram } from "../../designs/syntax/board/read-board.ts";
import { isAtomicScript } from "../../designs/syntax/drawing/block-attributes.ts";
import { spanOf, unwrap, wrap } from "../edit/wrap-lines.ts";

/* Marks steps on one cache as an atomic script. Line indexes in this file start at 0. */

const OPENING = "critical atomic script";

/** Whether a step directly follows another between the same boxes, alone or at the end of a script. */
export function canJoinScript({ steps }: Diagram, step: BoardStep): boolean {
  const previous = steps[steps.indexOf(step) - 1];
  const outer = previous?.frames.filter((it) => !isAtomicScript(it)).map(({ line }) => line);
  return (
    previous?.from === step.from &&
    previous.to === step.to &&
    previous.line !== step.line &&
    outer?.join() === step.frames.map(({ line }) => line).join()
  );
}

export function joinScript(text: string, diagram: Diagram, step: BoardStep): string {
  const previous = diagram.steps[diagram.steps.indexOf(step) - 1];
  if (previous === undefined || !canJoinScript(diagram, step)) return text;
  const lines = text.split("\n");
  const depth = step.frames.length;
  const [[start], [, end]] = [spanOf(lines, previous, depth), spanOf(lines, step, depth)];
  const hasBlock = previous.frames.length > depth;
  if (hasBlock) unwrap(lines, start);
  wrap(lines, start, hasBlock ? end - 2 : end, OPENING);
  return lines.join("\n");
}

/** Makes each step of a script a command of its own again. */
export function splitScript(text: string, step: BoardStep): string {
  const lines = text.split("\n");
  const frame = step.frames.find(isAtomicScript);
  if (frame !== undefined) unwrap(lines, frame.block - 1);
  return lines.join("\n");
}
