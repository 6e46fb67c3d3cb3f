import type { ReactElement, ReactNode } from "react";
import {
  inOwnWords,
  lossesOf,
  toTenth,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { reportSections, type SectionId } from "../../../ui/worksheet/report-sections.ts";
import {
  hasScore,
  helpTexts,
  scoreRows,
  shortVerdictText,
} from "../../../ui/worksheet/report-summary.ts";
import { lossSection } from "../../../ui/worksheet/review-lines.ts";
import { ReportLines } from "../findings/report-lines.tsx";
import { MissingColumns } from "../sheet/missing-columns.tsx";
import { inBoardColors } from "../state/graded-parts.ts";
import { useDispatch } from "../state/use-ui.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { billText } from "../words/bill-text.ts";
import { useShow } from "./use-show.ts";

/** The sections of the terminal's report that Review shows as questions and failures. */
const ON_THE_BOARD = new Set<string>([
  "requests",
  "tests",
  "questions",
  "proposals",
  "stepQuestions",
] satisfies SectionId[]);

/** The score, and where points were lost. For a worksheet without a board, this is the whole result. */
export function SheetResult(): ReactNode {
  const { run, ui } = useWhiteboard();
  const dispatch = useDispatch();
  const show = useShow();
  if (run === undefined) return <p>The result stays hidden until the interview ends.</p>;
  const { calculation } = run;
  const report = inOwnWords(calculation.blueprint, run.report);
  const losses = lossSection(report.reached ? lossesOf(report) : [], report, "app");
  const { dollarsPerMonth } = report.design;
  return (
    <div className="review-result">
      <Score report={report} />
      {losses.lines.length > 0 && (
        <section aria-label="Lost points">
          <h3>{losses.title}</h3>
          <ReportLines lines={losses.lines} show={show} />
        </section>
      )}
      {dollarsPerMonth !== undefined && (
        <details>
          <summary>The bill</summary>
          <dl className="facts">
            {[...(calculation.costs ?? [])].map(([{ name }, cost]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{billText(cost)}</dd>
              </div>
            ))}
          </dl>
        </details>
      )}
      <details open={ui.isRevealed}>
        <summary>Each part of your worksheet</summary>
        <Parts report={report} />
      </details>
      <label>
        <input
          type="checkbox"
          checked={ui.isRevealed}
          onChange={() => dispatch.setRevealed(!ui.isRevealed)}
        />{" "}
        Reveal the expected answers
      </label>
    </div>
  );
}

function Score({ report }: { readonly report: WorksheetReport }): ReactElement {
  if (!hasScore(report)) return <p>You get a score once the worksheet passes.</p>;
  return (
    <>
      <p className="score">
        <b>{toTenth(report.total.points)}</b> of {report.total.of}
      </p>
      <p role="status">{[shortVerdictText(report), ...helpTexts(report)].join(" ")}</p>
      <dl className="facts">
        {scoreRows(report)
          .filter(({ score }) => score !== "-")
          .map(({ label, score, detail }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd title={detail}>{score}</dd>
            </div>
          ))}
      </dl>
    </>
  );
}

function Parts({ report }: { readonly report: WorksheetReport }): ReactNode {
  const show = useShow();
  return reportSections(report, "app")
    .filter(({ id }) => !ON_THE_BOARD.has(id))
    .map(({ id, title, lines }) => (
      <section key={id}>
        <h3>{title}</h3>
        {/* Clear warning marks, since question marks are reserved for open questions. */}
        <ReportLines
          lines={lines.map((it) =>
            it.mark === "warning" ? { ...it, mark: "none" } : inBoardColors(report, id, it),
          )}
          show={show}
        />
        {id === "dataModel" && <MissingColumns />}
      </section>
    ));
}
