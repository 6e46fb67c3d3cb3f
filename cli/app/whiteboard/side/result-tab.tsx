import { type ReactElement, memo, useCallback } from "react";
import { toTenth } from "../../../../graders/worksheet/grading/mark.ts";
import type { WorksheetReport } from "../../../../graders/worksheet/grading/worksheet-report.ts";
import type { ReportLine } from "../../../ui/worksheet/report-line.ts";
import { type ReportSection, reportSections } from "../../../ui/worksheet/report-sections.ts";
import { scoreRows, verdictText } from "../../../ui/worksheet/report-summary.ts";
import { placeOf } from "../state/place-of.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { OpenCount } from "../steps/open-count.tsx";
import { Finding, withCode } from "./findings.tsx";

type Show = (line: number) => void;

/** Beside the board, the design comes first. */
const ORDER = ["Problems", "Events", "Your requests", "Questions", "Boxes"];
/** The page shows no line numbers, but goes to the line. */
const LINE = /^line (\d+):? | \(line (\d+)\)/;

/** The terminal's report. */
export function ResultTab(): ReactElement {
  const { run, ui, setUi, board, sheet } = useWhiteboard();
  const { text } = sheet;
  const show = useCallback<Show>((line) => setUi(placeOf(text, board, line)), [text, board, setUi]);
  if (run === undefined) {
    const advice = ui.isRunLocked
      ? "Run is off for now."
      : "Press Run to grade the sheet and put your design under load.";
    return <p className="soft">{advice}</p>;
  }
  return (
    <>
      <Report report={run.report} show={show} />
      {run.report.design !== null && (
        <label className="check">
          <input
            type="checkbox"
            checked={ui.isRevealed}
            onChange={() => setUi({ isRevealed: !ui.isRevealed })}
          />
          Reveal the expected answers
        </label>
      )}
    </>
  );
}

/** It is long, and the dial does not change it. */
const Report = memo(function Report({
  report,
  show,
}: {
  readonly report: WorksheetReport;
  readonly show: Show;
}): ReactElement {
  const rank = ({ title }: ReportSection): number =>
    [...ORDER, ""].findIndex((start) => title.startsWith(start));
  // The points have a line of their own here, and the rest of the report comes after the verdict.
  const verdict = verdictText(report)
    .replace(/: [\d.]+ of \d+\./, report.design === null ? "$&" : ".")
    .replace(" above, and grade again", report.design?.questions.length === 0 ? " below" : "")
    .replace(/ Start with line \d+\./, "");
  // The board asks these at their steps.
  const design = report.design && { ...report.design, questions: [] };
  return (
    <>
      <div className={report.reached ? "verdict good" : "verdict"}>
        <p className="score">
          <b>{toTenth(report.total.points)}</b> of {report.total.of}
        </p>
        <p role="status">{withCode(verdict)}</p>
        <OpenCount />
      </div>
      <dl className="facts scores">
        {scoreRows(report)
          .filter(({ score }) => score !== "-")
          .map(({ label, score, detail }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd title={detail}>{score}</dd>
            </div>
          ))}
      </dl>
      {reportSections({ ...report, design })
        .toSorted((a, b) => rank(a) - rank(b))
        .map(({ title, lines }) => (
          <section key={title}>
            <h2>{title}</h2>
            <ul className="findings">
              {lines.map((line, index) => (
                <Line key={index} {...line} show={show} />
              ))}
            </ul>
          </section>
        ))}
    </>
  );
});

function Line({
  mark,
  text,
  steps = [],
  more = "",
  show,
}: ReportLine & { readonly show: Show }): ReactElement {
  const [, first, last] = LINE.exec(text) ?? [];
  const line = Number(first ?? last ?? 0);
  return (
    <Finding mark={mark}>
      {withCode(text.replace(LINE, "").replace(/ \(line \d+\)/g, ""))}{" "}
      {line > 1 && (
        <button type="button" className="link" onClick={() => show(line)}>
          Show
        </button>
      )}
      {more !== "" && <p className="soft">{withCode(more)}</p>}
      {steps.length > 0 && (
        <details>
          <summary>{steps[0]?.startsWith("1. ") === true ? "Steps" : "Text"}</summary>
          {steps.map((step, index) => (
            <p key={index}>{withCode(step)}</p>
          ))}
        </details>
      )}
    </Finding>
  );
}
