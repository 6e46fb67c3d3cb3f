import { classHighlighter, highlightCode } from "@lezer/highlight";
import { parser } from "@lezer/javascript";
import type { ReactElement, ReactNode } from "react";

const HIGHLIGHTED = new Set(["ts", "typescript", "js", "javascript"]);

interface Props {
  readonly code: string;
  readonly language?: string;
}

export function CodeBlock({ code, language = "ts" }: Props): ReactElement {
  return (
    <pre className="code-block" tabIndex={0}>
      <code>{HIGHLIGHTED.has(language) ? highlight(code) : code}</code>
    </pre>
  );
}

function highlight(code: string): ReactNode[] {
  const pieces: ReactNode[] = [];
  highlightCode(
    code,
    parser.configure({ dialect: "ts" }).parse(code),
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
