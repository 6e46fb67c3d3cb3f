import { Lexer } from "marked";
import type { ReactNode } from "react";
import { renderTokens } from "../../../ui/markdown/render-tokens.tsx";

/** Our own Markdown. Text that may quote the candidate goes through `withCode` instead. */
export function Prose({ text }: { readonly text: string }): ReactNode {
  return renderTokens(Lexer.lex(text));
}
