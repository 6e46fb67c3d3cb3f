import type { ParsedMessage } from "../../../../graders/designs/index.ts";

/** Decodes Mermaid's escapes for `#` and `;`. */
export function unescaped(text: string): string {
  return text.replace(/#(35|59);/g, (_, code: string) => String.fromCharCode(Number(code)));
}

/** What a message does, without its attributes; or else its comment. */
export function gistOf({ parts, comment }: ParsedMessage): string {
  return unescaped(parts.map(({ words }) => words).join(" + ") || comment);
}
