import { lineAt, spliceLines } from "../../designs/syntax/board/edit-lines.ts";
import { indentOf } from "../edit/edit-steps.ts";
import { checksBelow } from "../edit/step-checks.ts";
import { type Diagram, type BoardStep, diagramNow } from "../../designs/syntax/board/read-board.ts";
import { canSet, setMiss, setTimer } from "./edit-frames.ts";
import { isMissBlock, timerIn } from "../../designs/syntax/drawing/block-labels.ts";

/**
 * Whether a step can swap with the next. Both must be in the same block, or be inside no
 * blocks other than `opt miss` and timers.
 */
export function canSwap(diagram: Diagram, index: number): boolean {
  const [a, b] = [diagram.steps[index], diagram.steps[index + 1]];
  if (a === undefined || b === undefined) return false;
  const isAlone = (step: BoardStep): boolean =>
    diagram.steps.every((it) => it === step || it.line !== step.line) &&
    step.frames.every(({ line }) => line !== step.line);
  const isPlain = (step: BoardStep): boolean =>
    step.frames.length ===
      Number(step.frames.some(isMissBlock)) + Number(timerIn(step.frames)?.seconds !== undefined) &&
    canSet(diagram, step, "miss") &&
    canSet(diagram, step, "timer");
  return [a, b].every(isAlone) && (isInSameBlock(a, b) || [a, b].every(isPlain));
}

/** Swaps a step with the next. Each keeps its checks, its "only on a miss" and its timer. */
export function swapSteps(text: string, diagram: Diagram, index: number): string {
  const [a, b] = [diagram.steps[index], diagram.steps[index + 1]];
  if (a === undefined || b === undefined || !canSwap(diagram, index)) return text;
  const lines = text.split("\n");
  const linesOf = ({ line }: BoardStep): string[] =>
    lines.slice(line - 1, line + checksBelow(lines, line).length);
  const put = (into: string, old: BoardStep, step: BoardStep): string => {
    const moved = linesOf(step).map((it) => indentOf(lineAt(text, old.line)) + it.trim());
    return spliceLines(into, old.line, linesOf(old).length, moved);
  };
  let result = put(put(text, b, a), a, b);
  // Parse the text again before each edit, because changing a block shifts the lines below it.
  const change = (at: number, edit: (now: Diagram, step: BoardStep) => string): void => {
    const now = diagramNow(result, diagram);
    const step = now.steps[at];
    if (step !== undefined) result = edit(now, step);
  };
  for (const [at, moved, former] of [
    [index, b, a],
    [index + 1, a, b],
  ] as const) {
    const [isMiss, seconds] = [moved.frames.some(isMissBlock), timerIn(moved.frames)?.seconds];
    if (isMiss !== former.frames.some(isMissBlock))
      change(at, (now, step) => setMiss(result, now, step, isMiss));
    if (seconds !== timerIn(former.frames)?.seconds)
      change(at, (now, step) => setTimer(result, now, step, seconds));
  }
  return result;
}

function isInSameBlock(a: BoardStep, b: BoardStep): boolean {
  return a.frames.at(-1)?.line === b.frames.at(-1)?.line;
}
