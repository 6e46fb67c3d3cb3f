import type { ReactElement, ReactNode } from "react";
import { unescaped } from "../../../../graders/designs/index.ts";
import type { ReportLine } from "../../../ui/worksheet/report-line.ts";

const MARKS = {
  good: ["✓", "correct"],
  bad: ["✗", "wrong"],
  warning: ["?", "open"],
  part: ["~", "weak"],
  none: ["·", "note"],
} as const;

interface MarkedProps {
  readonly mark: ReportLine["mark"];
  readonly children: ReactNode;
}

export function Marked({ mark, children }: MarkedProps): ReactElement {
  const [glyph, word] = MARKS[mark];
  return (
    <li>
      <span className={`mark ${mark}`} role="img" aria-label={word}>
        {glyph}
      </span>
      <div>{children}</div>
    </li>
  );
}

/** Renders text in backticks as `<code>`. Reports use no other Markdown. */
export function withCode(text: string): ReactNode {
  return unescaped(text)
    .split(/`([^`]+)`/)
    .map((it, at) => (at % 2 === 0 ? it : <code key={at}>{it}</code>));
}
