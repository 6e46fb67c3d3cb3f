import type { ReactElement } from "react";
import { type ReportLine, headline } from "../../../ui/worksheet/report-line.ts";
import { usePage } from "../state/page.ts";
import { lineIn, reportText } from "../words/report-words.ts";
import { Marked, withCode } from "./findings.tsx";

interface Props {
  readonly lines: readonly ReportLine[];
  /** Goes to a line of the sheet. Without it, the list stands beside what it is about. */
  readonly show?: (line: number) => void;
}

export function ReportLines({ lines, show }: Props): ReactElement {
  const { system } = usePage();
  return (
    <ul className="findings">
      {lines.map(({ mark, subject, text, line = lineIn(text), steps = [], more = "" }, index) => (
        <Marked key={index} mark={mark}>
          {withCode(reportText(system, headline({ mark, subject, text }, "app")))}{" "}
          {show !== undefined && line > 1 && (
            <button type="button" className="link" onClick={() => show(line)}>
              Show
            </button>
          )}
          {more !== "" && <p className="soft">{withCode(reportText(system, more))}</p>}
          {steps.length > 0 && (
            <details>
              <summary>Text</summary>
              {steps.map((step, at) => (
                <p key={at}>{withCode(step)}</p>
              ))}
            </details>
          )}
        </Marked>
      ))}
    </ul>
  );
}
