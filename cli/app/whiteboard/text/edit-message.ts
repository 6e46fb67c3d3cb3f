import { type ParsedMessage, unescaped } from "../../../../graders/designs/index.ts";

/** What a message does, without its attributes; or else its comment. */
export function gistOf({ parts, comment }: ParsedMessage): string {
  return unescaped(parts.map(({ words }) => words).join(" + ") || comment);
}
