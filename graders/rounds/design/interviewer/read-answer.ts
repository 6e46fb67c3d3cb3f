import { LETTERS } from "../../../designs/problem/option-letters.ts";
import { findEntries } from "../notation/find-entries.ts";
import { readChange } from "../notation/read-change.ts";
import { opensTable, unfinishedMessage } from "../notation/unfinished-message.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { awaitedAnswer, readField } from "./awaited-answer.ts";
import type { Command } from "./command.ts";
import { offeredOptions } from "./hear-pick.ts";
import { isAskingWeakest, weakestBox } from "./weakest-box.ts";

/** Reads a line as an option, an estimate, a table, an operation or a change to the design. Undefined for other words. */
export function readAnswer(text: string, session: Session, sheet: SheetView): Command | undefined {
  const awaited = awaitedAnswer(session);
  const box = isAskingWeakest(session) ? readBox(text, session) : undefined;
  if (box !== undefined) return box;
  const options = offeredOptions(session, sheet);
  const index = options.length === 0 ? undefined : pickedOption(text, options);
  // A number that no option has can be a starting value, such as 0.
  const isValue = session.isAskingSetup && options[index ?? -1] === undefined;
  if (index !== undefined && !isValue) return { kind: "pick", index };
  if (awaited.kind === "estimate" && readField(awaited, text).isRead)
    return { kind: "field", text };
  if (isNotation(text, session, sheet)) return { kind: "notation", text };
  return readChange(session, text, sheet) === undefined ? undefined : { kind: "change", text };
}

/** Parses a pick of the weakest box: `Redis`, `Redis, it has one copy` or `2 because it has one copy`. */
function readBox(text: string, session: Session): Command | undefined {
  const boxes = session.open?.probe.choices ?? [];
  const [, head = text, reason] = /^(.+?)(?:,? (?=because )|, )(.+)/is.exec(text) ?? [];
  const named = boxes.find((it) => withoutMarks(it) === withoutMarks(head));
  // Once a box is picked, a number refers to one of its steps.
  const box = named ?? (weakestBox(session) === undefined ? boxes[Number(head) - 1] : undefined);
  // "Web, Redis and Kafka are fine" picks none of them.
  const isList =
    reason?.startsWith("because") === false &&
    boxes.some((it) => it !== box && reason.toLowerCase().includes(it.toLowerCase()));
  return box === undefined || isList ? undefined : { kind: "box", text: box, reason };
}

/** The index of the option picked by number, worksheet letter or full text. May be out of range. */
function pickedOption(text: string, options: readonly string[]): number | undefined {
  const typed = withoutMarks(text);
  const byText = options.findIndex((it) => withoutMarks(it) === typed);
  if (/^\d+$/.test(typed)) return Number(typed) - 1;
  if (byText !== -1) return byText;
  return typed.length === 1 ? LETTERS.indexOf(typed) : undefined;
}

/** Lowercases the text, and strips backticks, quotation marks and final punctuation. */
function withoutMarks(text: string): string {
  return text
    .toLowerCase()
    .replace(/[`"“”'‘’]/g, "")
    .replace(/[.)?]+$/, "");
}

function isNotation(text: string, session: Session, sheet: SheetView): boolean {
  if (unfinishedMessage(session) !== undefined || opensTable(text)) return true;
  return findEntries(session, text, sheet.text).length > 0;
}
