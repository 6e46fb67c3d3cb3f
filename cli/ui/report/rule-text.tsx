import type { ReactNode } from "react";
import { stripMarkdown } from "../grade/grade-facts.ts";
import { nameSharedRules } from "./check-words.ts";

/** A rule of the statement, with its name and its code set apart. */
export function RuleText({
  rule,
  text,
}: {
  readonly rule: number;
  readonly text: string;
}): ReactNode {
  const [, name = "", body = text] = /^\*\*(.+?)\*\*(.*)$/s.exec(text) ?? [];
  const pieces = nameSharedRules(body)
    .split("`")
    .map((piece, at) => (at % 2 === 0 ? stripMarkdown(piece) : <code key={at}>{piece}</code>));
  return (
    <p className="rule">
      <b>
        Rule {rule}. {name}
      </b>
      {pieces}
    </p>
  );
}
