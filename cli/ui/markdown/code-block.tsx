import { classHighlighter, highlightCode } from "@lezer/highlight";
import { parser } from "@lezer/javascript";
import { parser as pythonParser } from "@lezer/python";
import type { ReactElement, ReactNode } from "react";

const HIGHLIGHTED = new Set(["ts", "typescript", "js", "javascript", "python"]);

interface Props {
  readonly code: string;
  readonly language?: string;
}

export function CodeBlock({ code, language = "ts" }: Props): ReactElement {
  return (
    <pre className="code-block" translate="no" tabIndex={0}>
      <code>{HIGHLIGHTED.has(language) ? highlight(code, language) : code}</code>
    </pre>
  );
}

function highlight(code: string, language: string): ReactNode[] {
  const pieces: ReactNode[] = [];
  highlightCode(
    code,
    (language === "python" ? pythonParser : parser.configure({ dialect: "ts" })).parse(code),
    classHighlighter,
    (text, classes) =>
      pieces.push(
        classes === "" ? (
          text
        ) : (
          <span key={pieces.length} className={classes}>
            {text}
          </span>
        ),
      ),
    () => pieces.push("\n"),
  );
  return pieces;
}
