import type { ReactElement, ReactNode } from "react";
import type { Fault } from "../../../../graders/worksheet/design/checks/check.ts";
import type { ReportLine } from "../../../ui/worksheet/report-line.ts";
import { unescaped } from "../text/edit-message.ts";

const MARKS = {
  good: ["✓", "right"],
  bad: ["✗", "wrong"],
  warning: ["?", "open"],
  part: ["~", "weak"],
  none: ["·", "note"],
} as const;

interface FindingProps {
  readonly mark: ReportLine["mark"];
  readonly children: ReactNode;
}

export function Finding({ mark, children }: FindingProps): ReactElement {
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

/** Faults of a design, and lines that cannot be read. */
export function Findings({
  faults,
}: {
  readonly faults: readonly (Partial<Fault> & { text: string })[];
}): ReactNode {
  return (
    faults.length > 0 && (
      <ul className="findings">
        {faults.map(({ text, isGate = true, isQuestion = false }, index) => (
          <Finding key={index} mark={isQuestion ? "warning" : isGate ? "bad" : "part"}>
            {withCode(text)}
          </Finding>
        ))}
      </ul>
    )
  );
}

/** The report marks names with backticks, and uses no other Markdown. */
export function withCode(text: string): ReactNode {
  return unescaped(text)
    .split(/`([^`]+)`/)
    .map((it, at) => (at % 2 === 0 ? it : <code key={at}>{it}</code>));
}
