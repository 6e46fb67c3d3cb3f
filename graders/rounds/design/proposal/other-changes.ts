import { lineAt } from "../../../designs/sheet/edit/edit-lines.ts";
import { findBox, readBoard } from "../../../designs/sheet/edit/read-board.ts";
import type { System } from "../../../designs/task/system.ts";
import { boxWords, FIRST_BOX } from "../assisted/draw-box.ts";
import type { DrawnChanges } from "./draw-changes.ts";
import type { EditedLine } from "./edit-listed-lines.ts";
import type { Change } from "./group-edits.ts";
import type { ProposedChange } from "./proposal.ts";

const PART_TITLES = {
  requirements: "Requirements",
  dataModel: "Tables",
  api: "API",
  policy: "Policy",
};

/** The words of a diagram's line that no step's sentence has. */
const COMMENT = /(?:%%|^\s*note\s[^:]*:)(.*)/i;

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
    if (was === undefined) others.push(`New ${now?.kind} box: ${boxWords(box)}`);
    else if (now === undefined || now.kind === was.kind) others.push(boxWords(box));
    else others.push(`${boxWords(box)}: ${now.kind} instead of ${was.kind}`);
    names.push(box.name);
  }
  const isClientReplaced =
    boxes.some(({ kind }) => kind === "client") &&
    boxes.every(({ name }) => name !== FIRST_BOX) &&
    rowOf(drawn.renamed, FIRST_BOX) !== undefined &&
    rowOf(drawn.sheet, FIRST_BOX) === undefined;
  if (isClientReplaced) others.push(boxWords({ name: FIRST_BOX, remove: true, quote: "" }));
  for (const [part, lines] of drawn.parts)
    others.push(...differences(PART_TITLES[part], lines, change));
  for (const lines of drawn.paths.values()) {
    const comments = lines.map((it) => ({ ...it, text: COMMENT.exec(it.text)?.[1] ?? "" }));
    others.push(...differences("Comment", comments, change));
  }
  for (const { id, figure } of estimates) others.push(`${system.estimates[id]?.label}: ${figure}`);
  return { others, boxes: [...new Set(names)] };
}

/** The lines that a change adds or removes, and does not just move. */
function differences(
  title: string,
  lines: readonly EditedLine<Change>[],
  change: Change,
): string[] {
  const own = lines.filter((it) => it.change === change && it.text.trim() !== "");
  const isMoved = ({ text, state }: EditedLine<Change>): boolean =>
    own.some((it) => it.state !== state && it.text.trim() === text.trim());
  const texts: string[] = [];
  for (const { text, state } of own.filter((it) => !isMoved(it)))
    texts.push(
      `${title}: ${state === "added" ? "" : "no longer "}${text.replace(/^\s*(?:- )?/, "")}`,
    );
  return texts;
}

function rowOf(sheet: string, name: string): { kind: string; cells: string } | undefined {
  const box = findBox(readBoard(sheet), name);
  return box && { kind: box.kind, cells: lineAt(sheet, box.line).replace(/\s+/g, "") };
}
