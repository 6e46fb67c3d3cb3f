import { Lexer, type MarkedToken, type Token } from "marked";
import { Fragment, type ReactElement, type ReactNode, createElement } from "react";
import { useWhiteboard } from "../state/whiteboard.ts";
import { formulaWords } from "../words/formula-words.ts";

/** Markdown as elements. HTML and the addresses of links stay text, so a sheet can run and fetch nothing. */
export function renderTokens(tokens: readonly Token[] = []): ReactNode {
  return tokens.map((token, index) => (
    <Fragment key={index}>{render(token as MarkedToken)}</Fragment>
  ));
}

export function Prose({ text }: { readonly text: string }): ReactElement {
  return <>{renderTokens(Lexer.lex(text))}</>;
}

function Code({ text }: { readonly text: string }): ReactNode {
  const { subject } = useWhiteboard();
  return (subject && formulaWords(subject, text)) ?? <code>{text}</code>;
}

function render(token: MarkedToken): ReactNode {
  switch (token.type) {
    case "space":
      return undefined;
    case "heading":
      return createElement(`h${token.depth}`, {}, renderTokens(token.tokens));
    case "paragraph":
      return <p>{renderTokens(token.tokens)}</p>;
    case "blockquote":
    case "strong":
    case "em":
    case "del":
      return createElement(token.type, {}, renderTokens(token.tokens));
    case "list": {
      const items = token.items.map((item, index) => (
        <li key={index}>{renderTokens(item.tokens)}</li>
      ));
      return token.ordered ? <ol start={Number(token.start)}>{items}</ol> : <ul>{items}</ul>;
    }
    case "code":
      return <pre>{token.text}</pre>;
    case "codespan":
      return <Code text={token.text} />;
    case "link":
      return token.text === token.href ? (
        token.href
      ) : (
        <>
          {renderTokens(token.tokens)} ({token.href})
        </>
      );
    case "text":
      return token.tokens === undefined ? token.text : renderTokens(token.tokens);
    case "escape":
      return token.text;
    case "br":
    case "hr":
      return createElement(token.type);
    case "html":
      return token.raw.replace(/<!--[^]*?-->/g, "");
    default:
      return token.raw;
  }
}
