import { otherFormat } from "./decode-worksheet.ts";
import { linesOf } from "./lines-of.ts";
import { type DesignParts, readDesignParts } from "./read-design-parts.ts";
import { readFrontMatter } from "./read-front-matter.ts";
import { readRows, type WorksheetRow } from "./read-rows.ts";
import { readSlots, type WorksheetSlot } from "./read-slots.ts";
import { type FrontMatter, MAX_WORKSHEET_BYTES, type SlotId } from "./slots.ts";
import { type Block, splitBlocks } from "./split-blocks.ts";
import type { Report, WorksheetProblem } from "./worksheet-problem.ts";
import { type Brief, isOwnSlug } from "../../problem/brief.ts";
import { memoized } from "../../text/memoized.ts";
import { findBrief } from "./find-brief.ts";
import { readBrief } from "../brief/read-brief.ts";
import { findEntry } from "../brief/read-guarantee.ts";

export interface Worksheet {
  /** Undefined when the front matter cannot be read; `problems` says why. */
  readonly front: FrontMatter | undefined;
  readonly rows: ReadonlyMap<string, WorksheetRow>;
  readonly slots: ReadonlyMap<SlotId, WorksheetSlot>;
  /** Undefined if the file is not text of a worksheet at all. */
  readonly design?: DesignParts;
  /** Set only for a user's own question. */
  readonly brief?: Brief;
  /** Sorted by line. Parsing never throws, so one broken slot leaves the others readable. */
  readonly problems: readonly WorksheetProblem[];
}

/** Maximum number of problems to report. It limits the output for a file that is not a worksheet at all. */
const MAX_PROBLEMS = 200;

const MAX_KNOWN_SHEETS = 4;

/**
 * Reads a worksheet, blank or filled, as it was rendered or as editors and formatters leave it. The same text gives the
 * same object for a while, which matters because calculations are cached by it.
 */
export const parseWorksheet: (text: string) => Worksheet = memoized(
  (text) => parseWithBlocks(text).worksheet,
  MAX_KNOWN_SHEETS,
);

/**
 * Parses a worksheet and also returns the blocks below the front matter, so that an editor
 * need not split the text again.
 */
export function parseWithBlocks(text: string): { worksheet: Worksheet; blocks: readonly Block[] } {
  const problems: WorksheetProblem[] = [];
  const report: Report = (line, diagnostic, severity = "error") => {
    if (problems.length < MAX_PROBLEMS) problems.push({ ...diagnostic, line, severity });
  };
  const isTooLarge = new TextEncoder().encode(text).length > MAX_WORKSHEET_BYTES;
  const tooLarge = { rule: "file-too-large", params: { maxBytes: MAX_WORKSHEET_BYTES } } as const;
  const unreadable = otherFormat(text) ?? (isTooLarge ? tooLarge : undefined);
  if (unreadable !== undefined) {
    report(1, unreadable);
    return {
      worksheet: { front: undefined, rows: new Map(), slots: new Map(), problems },
      blocks: [],
    };
  }
  const lines = linesOf(text);
  const { front, next } = readFrontMatter(lines, report);
  const all = splitBlocks(lines, next, report);
  const own = front !== undefined && isOwnSlug(front.system) ? findBrief(all) : undefined;
  const brief = own && readBrief(own.lines);
  for (const { line, ...problem } of brief?.problems ?? []) report(line, problem);
  const { design, rest } = readDesignParts(
    own?.rest ?? all,
    brief && ((title) => findEntry(brief.requests, title)?.id),
  );
  const rows = readRows(rest, report);
  const slots = readSlots(rest, report);
  for (const id of ["dataModel", "api"] as const)
    if (!slots.has(id)) report(lines.length, { rule: "slot-missing", params: { slot: id } });
  for (const name of ["boxes", "requests"] as const)
    if (design[name].length === 0 && (brief === undefined || name === "boxes"))
      report(lines.length, { rule: "sheet-heading-missing", params: { heading: name } }, "warning");
  problems.sort((a, b) => a.line - b.line);
  const worksheet = { front, rows, slots, problems, design, ...(brief && { brief }) };
  return { worksheet, blocks: all };
}

/** The `let` and `start:` lines of a design file. */
export function setupLinesIn(text: string): string[] {
  return (parseDesignFile(text).design.setup ?? []).map((it) => it.text);
}

/** Parses a design file by a problem's author. It has only some of a worksheet's sections. */
export function parseDesignFile(text: string): Required<Omit<Worksheet, "brief">> {
  const { design, rest } = readDesignParts(splitBlocks(linesOf(text), 0, () => {}));
  return {
    front: undefined,
    rows: new Map(),
    slots: readSlots(rest, () => {}),
    design,
    problems: [],
  };
}
