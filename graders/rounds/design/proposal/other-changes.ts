import { lineAt } from "../../../designs/sheet/edit/edit-lines.ts";
import { findBox, readBoard } from "../../../designs/sheet/edit/read-board.ts";
import type { System } from "../../../designs/task/system.ts";
import { boxWords } from "../assisted/draw-box.ts";
import type { DrawnChanges } from "./draw-changes.ts";
import type { Change } from "./group-edits.ts";
import type { ProposedChange } from "./proposal.ts";

const PART_TITLES = {
  requirements: "Requirements",
  dataModel: "Tables",
  api: "API",
  policy: "Policy",
};

/** What a change does besides its steps. */
export function otherChanges(
  system: System,
  drawn: DrawnChanges,
  change: Change,
): Pick<ProposedChange, "others" | "boxes"> {
  const { renames = [], boxes = [], estimates = [] } = change.edits;
  const others = renames.map(({ box, to }) => `${box} becomes ${to}`);
  const names = renames.map(({ to }) => to);
  for (const box of boxes) {
    const [was, now] = [drawn.renamed, drawn.sheet].map((sheet) => rowOf(sheet, box.name));
    if (was?.cells === now?.cells) continue;
    const kind = now === undefined || now.kind === was?.kind ? "" : `, of the kind ${now.kind}`;
    others.push(`${was === undefined ? "New box: " : ""}${boxWords(box)}${kind}`);
    names.push(box.name);
  }
  for (const [part, lines] of drawn.parts) {
    const own = lines.filter((it) => it.change === change);
    for (const { text, state } of own)
      if (!own.some((it) => it.state !== state && it.text.trim() === text.trim()))
        others.push(
          `${PART_TITLES[part]}: ${state === "added" ? "" : "no longer "}${text.replace(/^\s*(?:- )?/, "")}`,
        );
  }
  for (const { id, figure } of estimates) others.push(`${system.estimates[id]?.label}: ${figure}`);
  return { others, boxes: [...new Set(names)] };
}

function rowOf(sheet: string, name: string): { kind: string; cells: string } | undefined {
  const box = findBox(readBoard(sheet), name);
  return box && { kind: box.kind, cells: lineAt(sheet, box.line).replace(/\s+/g, "") };
}
