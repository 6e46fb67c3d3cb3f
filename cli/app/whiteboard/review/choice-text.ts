import {
  type Choice,
  messageOf,
  type OpenItem,
  type OpenQuestion,
  SOMETHING_ELSE,
  type Subject,
} from "../../../../graders/designs/index.ts";

export const SOMETHING_ELSE_TEXT = "Something else (no points)";

/** In full, the answers to these questions would fill the screen. */
const SHORT: Readonly<Record<string, string>> = {
  "guard=check": "A read and a check before the write",
  "guard=state": "A condition in the write itself",
  "guard=transaction": "An ordinary transaction",
  "guard=version": "An expected version or token",
  "guard=unique": "A unique key in the table",
  "guard=lock": "A lock, or a serializable transaction",
  "guard=none": "Nothing: the last write wins",
  "guard=atomic": "One command or script in the store",
  "guard=owner": "One machine writes that row",
  "key=fresh": "A key that the server makes per attempt",
  "key=caller": "A key that the client sends",
  "key=lookup": "A read, to see if it already happened",
  "key=row": "An earlier row's or event's ID as key",
  "key=none": "Nothing: it runs again",
  "key=offset": "The queue offset, in the same transaction",
  "key=same": "Nothing: it sets the same value",
  "key=query": "Nothing: it only asks",
  "id=counter": "A counter or a pool of IDs that all machines share",
  "id=snowflake": "Time, machine and sequence number (Snowflake)",
  "id=natural": "A unique value that the data already has",
};

export function questionText(subject: Subject | undefined, item: OpenItem): string {
  if (item.kind === "tick") return subject?.task.questions[item.id]?.ask ?? "";
  return item.ask ?? messageOf(item.says).what;
}

/** What an answer's button says. A proposal also shows the notation that it would write. */
export function choiceText({ kind }: OpenQuestion, { answer, meaning }: Choice): string {
  const value = answer.replace(/^\w+=/, "");
  if (kind === "rule" && value === SOMETHING_ELSE.id) return SOMETHING_ELSE_TEXT;
  if (kind === "rule") return SHORT[answer] ?? (meaning || value);
  return /\w/.test(answer) ? `\`${answer}\`${meaning && ` (${meaning})`}` : meaning;
}
