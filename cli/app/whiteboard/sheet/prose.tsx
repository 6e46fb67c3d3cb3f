import { Lexer, type Token } from "marked";
import type { ReactNode } from "react";
import { renderTokens as renderMarkdown } from "../../../ui/markdown/render-tokens.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import { formulaWords, rateWords } from "../words/formula-words.ts";

/** A sheet's Markdown as elements, with its formulas in words. Its links stay text. */
export function renderTokens(tokens?: readonly Token[]): ReactNode {
  return renderMarkdown(tokens, (token) =>
    token.type === "codespan" ? <Code text={token.text} /> : undefined,
  );
}

/** The task's text. Unlike a table, it has room to explain a request's rate. */
export function Prose({ text }: { readonly text: string }): ReactNode {
  const { subject } = useWhiteboard();
  return renderMarkdown(Lexer.lex(text), (token) =>
    token.type === "codespan"
      ? ((subject && rateWords(subject, token.text)) ?? <Code text={token.text} />)
      : undefined,
  );
}

function Code({ text }: { readonly text: string }): ReactNode {
  const { subject } = useWhiteboard();
  return (subject && formulaWords(subject, text)) ?? <code>{text}</code>;
}
