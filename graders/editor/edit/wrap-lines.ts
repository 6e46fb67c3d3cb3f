import { anyOf, wordList } from "../../model/any-of.ts";
import { END, indentOf } from "./edit-steps.ts";
import { checksBelow } from "./step-checks.ts";
import type { BoardStep } from "../../designs/syntax/board/read-board.ts";

/* Wraps and unwraps Mermaid blocks in a worksheet's lines. Line indexes are 0-based here. */

const BLOCK_KEYWORDS = wordList("loop opt alt par par_over break critical rect box");
/** The first line of a block. A line with an arrow is a call from a box that is named like a keyword. */
const OPENS = new RegExp(String.raw`^\s*${anyOf(BLOCK_KEYWORDS)}(?:\s(?!.*-[>)])|$)`, "i");

/** The first and last line of a step with its checks, or of its block at this depth. */
export function spanOf(lines: readonly string[], step: BoardStep, depth: number): [number, number] {
  const block = step.frames[depth]?.block;
  return block === undefined
    ? [step.line - 1, step.line - 1 + checksBelow(lines, step.line).length]
    : [block - 1, endOf(lines, block - 1)];
}

function endOf(lines: readonly string[], start: number): number {
  let depth = 0;
  for (const [offset, line] of lines.slice(start).entries()) {
    if (/^\s*(?:```|~~~)/.test(line)) return start + offset - 1;
    depth += Number(OPENS.test(line)) - Number(END.test(line));
    if (depth === 0) return start + offset;
  }
  return lines.length - 1;
}

export function wrap(lines: string[], start: number, end: number, opening: string): void {
  const indent = indentOf(lines[start] ?? "");
  const inside = lines.slice(start, end + 1).map((line) => `  ${line}`);
  lines.splice(start, inside.length, indent + opening, ...inside, `${indent}end`);
}

export function unwrap(lines: string[], start: number): void {
  const end = endOf(lines, start);
  if (!END.test(lines[end] ?? "")) return;
  const inside = lines.slice(start + 1, end).map((line) => line.replace(/^ {2}/, ""));
  lines.splice(start, end - start + 1, ...inside);
}
