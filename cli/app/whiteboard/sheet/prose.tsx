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

interface ProseProps {
  readonly text: string;
  /** A request's text says how its rate follows from an estimate. */
  readonly isRequest: boolean;
}

export function Prose({ text, isRequest }: ProseProps): ReactNode {
  const { subject } = useWhiteboard();
  return renderMarkdown(Lexer.lex(text), (token) => {
    if (token.type !== "codespan") return undefined;
    const rate = isRequest && subject ? rateWords(subject, token.text) : undefined;
    return rate ?? <Code text={token.text} />;
  });
}

function Code({ text }: { readonly text: string }): ReactNode {
  const { subject } = useWhiteboard();
  return (subject && formulaWords(subject, text)) ?? <code>{text}</code>;
}
