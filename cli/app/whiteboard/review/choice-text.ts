import {
  type Choice,
  messageOf,
  type OpenItem,
  type OpenQuestion,
  SOMETHING_ELSE,
  type Subject,
  meaningOf,
} from "../../../../graders/designs/index.ts";

export const SOMETHING_ELSE_TEXT = "Something else (no points)";

export function questionText(subject: Subject | undefined, item: OpenItem): string {
  if (item.kind === "tick") return subject?.task.questions[item.id]?.ask ?? "";
  return item.ask ?? messageOf(item.says).what;
}

/** What an answer's button says. A proposal also shows the notation that it would write. */
export function choiceText({ kind }: OpenQuestion, { answer, meaning }: Choice): string {
  const [, attribute = "", value = answer] = /^(\w+)=(.*)/.exec(answer) ?? [];
  if (kind === "rule" && value === SOMETHING_ELSE.id) return SOMETHING_ELSE_TEXT;
  if (kind === "rule") return meaningOf(attribute, value).shortChoice ?? (meaning || value);
  return /\w/.test(answer) ? `\`${answer}\`${meaning && ` (${meaning})`}` : meaning;
}
