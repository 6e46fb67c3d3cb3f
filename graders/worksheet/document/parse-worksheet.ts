import { formatLimit } from "../../content/model/input-limits.ts";
import { otherFormat } from "./decode-worksheet.ts";
import { readFrontMatter } from "./read-front-matter.ts";
import { type WorksheetRow, readRows } from "./read-rows.ts";
import { type WorksheetSlot, readSlots } from "./read-slots.ts";
import { type FrontMatter, MAX_WORKSHEET_BYTES, type SlotId } from "./slots.ts";
import { splitBlocks } from "./split-blocks.ts";
import type { Report, WorksheetProblem } from "./worksheet-problem.ts";

export interface Worksheet {
  /** Undefined when the front matter cannot be read; `problems` says why. */
  readonly front: FrontMatter | undefined;
  readonly rows: ReadonlyMap<string, WorksheetRow>;
  readonly slots: ReadonlyMap<SlotId, WorksheetSlot>;
  /** Sorted by line. Parsing never throws, so one broken slot leaves the others readable. */
  readonly problems: readonly WorksheetProblem[];
}

/** Limits the output for a file that is not a worksheet at all. */
const MAX_PROBLEMS = 200;
/** Characters that word processors and web pages leave in pasted text. */
const INVISIBLE = /[\uFEFF\u200B\u2060\u00AD]/g;
const ODD_SPACE = /[\u00A0\u2000-\u200A\u202F\u3000]/g;

/** Reads a worksheet, blank or filled, as it was rendered or as editors and formatters leave it. */
export function parseWorksheet(text: string): Worksheet {
  const problems: WorksheetProblem[] = [];
  const report: Report = (line, message, severity = "error") => {
    if (problems.length < MAX_PROBLEMS) problems.push({ line, severity, message });
  };
  const isTooLarge = Buffer.byteLength(text) > MAX_WORKSHEET_BYTES;
  const tooLarge = `the file is larger than ${formatLimit(MAX_WORKSHEET_BYTES)}`;
  const unreadable = otherFormat(text) ?? (isTooLarge ? tooLarge : undefined);
  if (unreadable !== undefined) {
    report(1, unreadable);
    return { front: undefined, rows: new Map(), slots: new Map(), problems };
  }
  const lines = text
    .replace(INVISIBLE, "")
    .replace(ODD_SPACE, " ")
    .split(/\r\n|\r|\n/);
  const { front, next } = readFrontMatter(lines, report);
  const blocks = splitBlocks(lines, next, report);
  const rows = readRows(blocks, report);
  const slots = readSlots(blocks, lines.length, report);
  problems.sort((a, b) => a.line - b.line);
  return { front, rows, slots, problems };
}
