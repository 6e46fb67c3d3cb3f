import { readBoard } from "../../../designs/sheet/edit/read-board.ts";
import { stepQuestions } from "../assisted/choice-questions.ts";
import type { Session } from "../session.ts";

/** The questions that kata will ask about an edit, and did not ask before it. */
export function newBlanks(session: Session, before: string, after: string): string[] {
  const known = blanksIn(session, before);
  return [...new Set(blanksIn(session, after))].filter((it) => !known.includes(it));
}

function blanksIn(session: Session, sheet: string): string[] {
  const { boxes, table } = readBoard(sheet);
  const unlisted = boxes.filter((box) => table.every(({ line }) => line !== box.line));
  return [
    ...unlisted.map(({ name }) => `What kind of box is ${name}?`),
    ...stepQuestions(session, sheet).map(({ ask }) => ask),
  ];
}
