import type { ReactNode } from "react";

/** A sentence whose only Markdown is code between backticks. */
export function withCode(text: string): ReactNode {
  return text
    .split(/`([^`\n]+)`/)
    .map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>));
}
