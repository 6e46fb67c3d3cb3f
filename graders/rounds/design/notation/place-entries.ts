import type { BoxColumn } from "../../../designs/sheet/drawing/read-boxes.ts";
import type { UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { inverseOf, type SheetEntry, withEntries } from "../sheet-entries.ts";

const PART_TITLES = { dataModel: "Data model", api: "API" } as const;
const CELL_TITLES: Readonly<Partial<Record<BoxColumn, string>>> = {
  copies: "replicas, counting the primary",
  "shard key": "partition key",
};

/** Writes entries on the sheet, and reads them back to the candidate. */
export function placeEntries(entries: readonly SheetEntry[]): UntimedEvent {
  const changes = entries.filter(({ text, replaces }) => text !== replaces);
  return changes.length === 0
    ? {
        kind: "remark",
        text: `Your sheet already has this:\n${listOf(entries.map((it) => ({ ...it, replaces: "" })))}`,
      }
    : {
        kind: "placed",
        entries: changes,
        text: `I put this on your sheet:\n${listOf(changes)}`,
      };
}

/** Takes back the last entries that are still placed. Nothing happens if there are none. */
export function undoEntries(session: Session, sheet: string): UntimedEvent[] {
  const last = lastPlaced(session);
  if (last === undefined) return [];
  const entries = inverseOf(last);
  const text =
    withEntries(sheet, entries) === sheet
      ? "You have changed that part of your sheet since, so I left it as it is."
      : `I took this back:\n${listOf(last)}`;
  return [{ kind: "unplaced", entries, text }];
}

export function lastPlaced({ events }: Session): readonly SheetEntry[] | undefined {
  const stack: (readonly SheetEntry[])[] = [];
  for (const event of events) {
    if (event.kind === "placed") stack.push(event.entries);
    else if (event.kind === "unplaced") stack.pop();
  }
  return stack.at(-1);
}

function listOf(entries: readonly SheetEntry[]): string {
  return entries
    .filter(({ text }) => text !== "")
    .map((entry) => {
      const text = `\`${entry.text.replaceAll("`", "").replace(/\s+/g, " ")}\``;
      if (entry.part !== "box")
        return `${PART_TITLES[entry.part]}${entry.replaces === "" ? "" : " (changed)"}: ${text}`;
      return `${entry.box}, ${CELL_TITLES[entry.column] ?? entry.column}: ${text}`;
    })
    .join("\n");
}
