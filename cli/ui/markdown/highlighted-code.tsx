import { classHighlighter, highlightCode } from "@lezer/highlight";
import { parser } from "@lezer/javascript";
import { parser as pythonParser } from "@lezer/python";
import type { ReactNode } from "react";

export interface Code {
  readonly code: string;
  readonly language: string;
}

/** Python, TypeScript or JavaScript, with a class on each token. */
export function HighlightedCode({ code, language }: Code): ReactNode[] {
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
