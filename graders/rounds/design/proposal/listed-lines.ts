import { fenceBody } from "../../../designs/sheet/edit/edit-lines.ts";
import { policyOf } from "../../../designs/sheet/edit/edit-policy.ts";
import type { Diagram } from "../../../designs/sheet/edit/read-board.ts";
import { slotFence } from "../../../designs/sheet/edit/slot-fence.ts";
import { printPolicy } from "../../../designs/task/policy-attributes.ts";
import type { PartEdit } from "./translation.ts";

/* The lines to which a translation's numbers refer, counting from 1. */

export function pathLines(sheet: string, { fences: [fence] }: Diagram): string[] {
  const lines = fence === undefined ? [] : fenceBody(sheet, fence).split(/\r?\n/);
  return lines.map((it) => it.trim()).filter((it) => it !== "" && it !== "sequenceDiagram");
}

/** The policy has a line for each setting. */
export function partLines(sheet: string, part: PartEdit["part"]): string[] {
  if (part === "policy") return printPolicy(policyOf(sheet)).split(", ").filter(Boolean);
  const fence = slotFence(sheet, part);
  const body = fence === undefined ? "" : fenceBody(sheet, fence);
  return body.trim() === "" ? [] : body.split(/\r?\n/);
}
