import { type Board, lineAt, readBoard, splitRow } from "../../../../graders/designs/index.ts";
import type { Parts } from "../../whiteboard/canvas/new-parts.ts";
import { type Link, linkKey } from "../../whiteboard/layout/link.ts";

/** The boxes that are new or have changed, and the arrows with a step that is new or has changed. */
export function newPartsOf(before: string, after: string): Parts {
  const [old, now] = [readBoard(before), readBoard(after)];
  const oldRows = rowsOf(old, before);
  const rows = rowsOf(now, after);
  const oldSteps = stepsOf(old);
  return {
    boxes: [...rows].flatMap(([name, row]) => (oldRows.get(name) === row ? [] : name)),
    arrows: [...stepsOf(now)].flatMap(([key, link]) => (oldSteps.has(key) ? [] : link)),
  };
}

/** Each box's row of the table, by name. */
function rowsOf({ boxes }: Board, sheet: string): Map<string, string> {
  return new Map(boxes.map(({ name, line }) => [name, String(splitRow(lineAt(sheet, line)))]));
}

function stepsOf({ diagrams }: Board): Map<string, Link> {
  const links = new Map<string, Link>();
  for (const { id, steps } of diagrams)
    for (const { from, to, text, arrow, isReply } of steps) {
      // A reply goes back along the arrow of its call.
      const link = isReply ? { from: to, to: from } : { from, to };
      links.set([id, linkKey(link), arrow, text].join("\n"), link);
    }
  return links;
}
