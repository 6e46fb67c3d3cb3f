import type { OpenItem } from "../../../../graders/designs/index.ts";

const IDEA_ATTRIBUTES = new Set(["guard", "key", "id", "route", "spread", "fail", "retries"]);

/** The topic of a question whose options are ideas that the user should have first. Undefined if they are plain facts. */
export function ideaTopicOf(item: OpenItem): string | undefined {
  if (item.kind === "tick") return item.id;
  if (item.kind !== "choose") return undefined;
  if (item.says.rule === "ask-unshown-field") return item.says.params.role;
  const [attribute = ""] = item.question.choices[0]?.answer.split("=") ?? [];
  const isIdea = item.says.rule === "ask-task-question" || IDEA_ATTRIBUTES.has(attribute);
  return isIdea ? attribute : undefined;
}
