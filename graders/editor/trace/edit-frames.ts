import type { Frame } from "../../designs/syntax/drawing/read-sequence.ts";
import { END, indentOf, oneLine } from "../edit/edit-steps.ts";
import { checksBelow } from "../edit/step-checks.ts";
import type { Diagram, BoardStep } from "../../designs/syntax/board/read-board.ts";
import { isMissBlock, timerIn } from "../../designs/syntax/drawing/block-labels.ts";

/** The kinds of block that control when a step runs: `opt miss`, `loop every 30s`, and any other `opt`. */
export type Condition = "miss" | "timer" | "branch";

/** Whether a step's condition is editable. It is not if that would split an `alt`, a `par` or a shared line. */
export function canSet({ steps }: Diagram, step: BoardStep, condition: Condition): boolean {
  const isAlone =
    steps.filter(({ line }) => line === step.line).length === 1 &&
    step.frames.every(({ block }) => steps.every(({ line }) => line !== block));
  const isPlain = ({ keyword }: Frame): boolean => keyword === "opt" || keyword === "loop";
  return isAlone && framesFrom(step, condition).every(isPlain);
}

export function setMiss(text: string, diagram: Diagram, step: BoardStep, isMiss: boolean): string {
  return reframe(text, diagram, step, "miss", isMiss ? "opt miss" : undefined);
}

/** Makes a step run only on a miss of the lookup before it, in a nested block if that lookup follows a miss itself. */
export function putInMiss(text: string, diagram: Diagram, step: BoardStep): string {
  return followsOwnLookup(diagram, step)
    ? setBranch(text, diagram, step, "miss")
    : setMiss(text, diagram, step, true);
}

/**
 * Whether a step follows a second cache lookup inside a miss block, as with an origin shield: its caller was reached
 * inside that block, and has read data there. A miss of that second cache needs its own nested block.
 */
export function followsOwnLookup({ steps }: Diagram, step: BoardStep): boolean {
  const miss = step.frames.findLast(isMissBlock);
  const earlier = steps
    .slice(0, steps.indexOf(step))
    .filter(({ frames }) => frames.some(({ line }) => line === miss?.line));
  return (
    earlier.some(({ from, to }) => to === step.from && from !== to) &&
    earlier.some((it) => it.from === step.from && it.reading.parts[0]?.verb === "read")
  );
}

export function setTimer(
  text: string,
  diagram: Diagram,
  step: BoardStep,
  seconds: number | undefined,
): string {
  const opening = seconds === undefined ? undefined : `loop every ${seconds}s`;
  return reframe(text, diagram, step, "timer", opening);
}

/** Wraps a step in an `opt` with a label such as `failure`, or unwraps it if `label` is undefined. */
export function setBranch(
  text: string,
  diagram: Diagram,
  step: BoardStep,
  label: string | undefined,
): string {
  return reframe(text, diagram, step, "branch", label && `opt ${oneLine(label)}`);
}

/** Returns the innermost `opt` block around a step, other than one for a cache miss. */
export function branchOf(step: BoardStep): Frame | undefined {
  return framesFrom(step, "branch")[0];
}

/**
 * Returns the innermost block of the given kind around a step, followed by the step's blocks
 * nested inside it. Empty if there is no such block.
 */
function framesFrom({ frames }: BoardStep, condition: Condition): readonly Frame[] {
  const at = frames.findLastIndex((frame) => {
    if (condition === "timer") return timerIn([frame])?.seconds !== undefined;
    return isMissBlock(frame)
      ? condition === "miss"
      : condition === "branch" && frame.keyword === "opt";
  });
  return at === -1 ? [] : frames.slice(at);
}

/** Moves a step out of its block for this condition, and into a new block if `opening` is given. */
function reframe(
  text: string,
  diagram: Diagram,
  step: BoardStep,
  condition: Condition,
  opening: string | undefined,
): string {
  if (!canSet(diagram, step, condition)) return text;
  const lines = text.split("\n");
  const last = step.line + checksBelow(lines, step.line).length;
  const [above, below] = [lines.slice(0, step.line - 1), lines.slice(last)];
  const own = lines[step.line - 1] ?? "";
  const old = framesFrom(step, condition).map(({ block }) => lines[block - 1] ?? "");
  for (const line of old.toReversed()) {
    if (above.at(-1) === line) above.pop();
    else above.push(`${indentOf(line)}end`);
    if (END.test(below[0] ?? "")) below.shift();
    else below.unshift(line);
  }
  const openings = [...(opening === undefined ? [] : [opening]), ...old.slice(1)];
  const indent = (depth: number): string => indentOf(old[0] ?? own) + "  ".repeat(depth);
  const block = [
    ...openings.map((it, depth) => indent(depth) + it.trim()),
    ...lines.slice(step.line - 1, last).map((it) => indent(openings.length) + it.trim()),
    ...openings.map((_, depth) => `${indent(depth)}end`).toReversed(),
  ];
  // Merge with an identical block that ends directly above.
  const previous = diagram.steps.findLast(({ line }) => line < step.line);
  const frame = previous?.frames.at(-1);
  const isJoined =
    previous !== undefined &&
    previous.line + checksBelow(lines, previous.line).length === above.length - 1 &&
    END.test(above.at(-1) ?? "") &&
    `${frame?.keyword} ${frame?.label}` === opening;
  return [
    ...(isJoined ? above.slice(0, -1) : above),
    ...block.slice(isJoined ? 1 : 0),
    ...below,
  ].join("\n");
}
