import { SLOT_MARKER, sectionOf } from "./slots.ts";
import type { Report } from "./worksheet-problem.ts";

/** One line outside of fences, or all the lines inside one. */
export interface Block {
  readonly kind: "text" | "fence";
  /** The 1-based number of its first line. */
  readonly line: number;
  readonly lines: readonly string[];
}

/** Applies outside fences. No table row that we write is this long. */
const MAX_LINE_LENGTH = 2000;
/**
 * Each unclosed fence scans the rest of the file. After this many, blocks end with their section.
 */
const MAX_UNCLOSED = 10;
const FENCE = /^ {0,3}(`{3,}(?!`)|~{3,}(?!~))(?!.*`)\s*(\S*)/;

/** Splits the lines from index `from` onward into text and fenced blocks. */
export function splitBlocks(lines: readonly string[], from: number, report: Report): Block[] {
  const blocks: Block[] = [];
  let unclosed = 0;
  for (let at = from; at < lines.length; at += 1) {
    const text = lines[at] ?? "";
    if (text.length > MAX_LINE_LENGTH) {
      report(
        at + 1,
        `a line of ${text.length} characters is not read (at most ${MAX_LINE_LENGTH})`,
      );
      continue;
    }
    const ticks = FENCE.exec(text)?.[1];
    if (ticks === undefined) {
      blocks.push({ kind: "text", line: at + 1, lines: [text] });
      continue;
    }
    const { body, isClosed } = readFence(lines, at + 1, ticks, unclosed >= MAX_UNCLOSED);
    if (!isClosed) {
      unclosed += 1;
      report(
        at + 1,
        "this fenced block is never closed; it was read up to the next section",
        "warning",
      );
    }
    blocks.push({ kind: "fence", line: at + 2, lines: body });
    at += body.length + (isClosed ? 1 : 0);
  }
  return blocks;
}

/**
 * In Markdown, the closing fence of a pasted ```sql block would end the outer block. Here inner
 * fences are matched in pairs, and an unclosed block ends with its section.
 */
function readFence(
  lines: readonly string[],
  first: number,
  ticks: string,
  endsWithSection: boolean,
): { readonly body: string[]; readonly isClosed: boolean } {
  const body: string[] = [];
  let depth = 1;
  // A longer fence is how a writer quotes our own syntax.
  const isQuoting = ticks.length > 3;
  for (let at = first; at < lines.length; at += 1) {
    const text = lines[at] ?? "";
    if (!isQuoting && SLOT_MARKER.test(text)) break;
    if (endsWithSection && sectionOf(text) !== undefined) break;
    const [, run = "", info] = FENCE.exec(text.slice(0, MAX_LINE_LENGTH).trimStart()) ?? [];
    const isFence = run.startsWith(ticks);
    if (isFence) depth += info === "" ? -1 : 1;
    if (depth === 0) return { body, isClosed: true };
    body.push(isFence ? "" : text);
  }
  const end = body.findIndex((text) => sectionOf(text) !== undefined);
  return { body: end === -1 ? body : body.slice(0, end), isClosed: false };
}
