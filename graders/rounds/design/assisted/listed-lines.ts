import { fenceBody } from "../../../designs/sheet/edit/edit-lines.ts";
import { writtenPolicy } from "../../../designs/sheet/edit/edit-policy.ts";
import type { Diagram } from "../../../designs/sheet/edit/read-board.ts";
import { slotFence } from "../../../designs/sheet/edit/slot-fence.ts";
import type { PART_TITLES } from "./change-words.ts";

/* The lines to which a translation's numbers refer, counting from 1. */

/** Without the first level of indentation, which a drawing adds again. */
export function pathLines(sheet: string, { fences: [fence] }: Diagram): string[] {
  const lines = fence === undefined ? [] : fenceBody(sheet, fence).split(/\r?\n/);
  return lines
    .filter((it) => !["", "sequenceDiagram"].includes(it.trim()))
    .map((it) => it.replace(/^ {1,2}/, "").trimEnd());
}

/** The policy has a line for each setting, valid or not. */
export function partLines(sheet: string, part: keyof typeof PART_TITLES | "decisions"): string[] {
  if (part === "policy") return writtenPolicy(sheet).split(", ").filter(Boolean);
  const fence = slotFence(sheet, part);
  const body = fence === undefined ? "" : fenceBody(sheet, fence);
  return body.trim() === "" ? [] : body.split(/\r?\n/);
}
