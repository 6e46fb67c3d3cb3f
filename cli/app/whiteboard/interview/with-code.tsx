import type { ReactNode } from "react";

/** Plain text, in which only backticks mean something. */
export function withCode(text: string): ReactNode {
  return text
    .split(/`([^`\n]+)`/)
    .map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>));
}
