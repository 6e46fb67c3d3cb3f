import { ourSheetLike, readSheet } from "../../../../../graders/designs/index.ts";
import type { PageData } from "../../../../ui/worksheet/page-data.ts";
import type { SharedBoards } from "../../../../workspace/api/group.ts";
import type { Design, Obstacle } from "./read-design.ts";
import { sheetSubject } from "../../../../../graders/worksheets/index.ts";

export type MemberDesign = SharedBoards["entries"][number];

/** A design that the page can show: a member's, or ours. */
export interface Choice {
  /** Unique, and safe as a part of an address. */
  readonly key: string;
  readonly name: string;
  readonly sheet: string;
  /** Undefined for our design. */
  readonly entry: MemberDesign | undefined;
}

/** A design that is shown. Exactly one of `design` and `obstacle` is set. */
export interface Column extends Choice {
  readonly design: Design | undefined;
  readonly obstacle: Obstacle | undefined;
}

export const OURS = "ours";
export const YOURS = "yours";

/** The members' designs, best first, and then ours if the system has one. */
export function choicesOf(page: PageData, entries: readonly MemberDesign[]): Choice[] {
  const members = entries.map((entry): Choice => ({
    key: entry.isYou ? YOURS : `by-${entry.member.replace(/[^a-z\d]/gi, escaped)}`,
    name: entry.member,
    sheet: entry.sheet,
    entry,
  }));
  const { worksheet } = readSheet(page.markdown);
  const subject = sheetSubject(page.system, worksheet);
  if (worksheet.front === undefined) return members;
  const sheet = ourSheetLike(subject, worksheet.front, worksheet.rows);
  return [...members, { key: OURS, name: "Our design", sheet, entry: undefined }];
}

export function columnOf(choice: Choice, read: Design | Obstacle): Column {
  return "why" in read
    ? { ...choice, design: undefined, obstacle: read }
    : { ...choice, design: read, obstacle: undefined };
}

function escaped(character: string): string {
  return `_${character.charCodeAt(0).toString(16)}_`;
}
