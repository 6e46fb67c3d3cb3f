import { Fragment, type ReactNode } from "react";

/** Shows some code in its own way, and returns undefined for the rest. */
export type CodeRenderer = (code: string) => ReactNode;

/** Plain text, in which only backticks mean something. */
export function withCode(text: string, custom?: CodeRenderer): ReactNode {
  return text
    .split(/`([^`\n]+)`/)
    .map((part, at) =>
      at % 2 === 0 ? part : <Fragment key={at}>{custom?.(part) ?? <code>{part}</code>}</Fragment>,
    );
}
