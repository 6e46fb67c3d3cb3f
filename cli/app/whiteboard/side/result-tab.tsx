import type { ReactElement, ReactNode } from "react";
import {
  diagnosticKey,
  statementOf,
  toTenth,
  withstoodEvents,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { type SectionId, reportSections } from "../../../ui/worksheet/report-sections.ts";
import { scoreRows, shortVerdictText } from "../../../ui/worksheet/report-summary.ts";
import { useShow } from "../state/use-show.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { OpenCount } from "../steps/open-count.tsx";
import { FindingList } from "../findings/finding-list.tsx";
import { ReportLines } from "../findings/report-lines.tsx";
import { MissingColumns } from "../sheet/missing-columns.tsx";
import { Marked, withCode } from "../findings/findings.tsx";
import { useDispatch } from "../state/use-ui.ts";
import { NewerEdition } from "./newer-edition.tsx";

/** The sections of the terminal's report that the board shows as findings, or at their steps. */
const ON_THE_BOARD = new Set<string>([
  "requests",
  "tests",
  "questions",
  "proposals",
  "stepQuestions",
] satisfies SectionId[]);

/** The grade. It waits until every request works, since what is not drawn yet is no failure. */
export function ResultTab({ isActive }: { readonly isActive: boolean }): ReactNode {
  const { run, ui, questions } = useWhiteboard();
  const dispatch = useDispatch();
  const show = useShow();
  if (!isActive) return undefined;
  if (run === undefined)
    return <p className="soft">The result stays hidden until the round ends.</p>;
  const { report } = run;
  const { design } = report;
  const isGraded = design?.isComputed !== false;
  const sections = [
    {
      id: "withstood",
      title: "What it withstands",
      lines: design ? withstoodEvents(design).map((text) => ({ mark: "good" as const, text })) : [],
    },
    ...reportSections(report, "app"),
  ].filter(
    ({ id, lines }) => lines.length > 0 && (isGraded ? !ON_THE_BOARD.has(id) : id === "problems"),
  );
  return (
    <>
      {isGraded ? (
        <Score report={report} />
      ) : (
        <p>
          You get a score once every request works. So far, you have started{" "}
          {design.requests.traced} of {design.requests.asked}.
        </p>
      )}
      <FindingList />
      <ul className="findings">
        {questions.map((question) => (
          <Marked key={`${question.lines[0]} ${diagnosticKey(question)}`} mark="warning">
            <p>
              {withCode(statementOf(question))}{" "}
              <button type="button" className="link" onClick={() => show(question.lines[0])}>
                Answer
              </button>
            </p>
          </Marked>
        ))}
      </ul>
      {sections.map(({ id, title, lines }) => (
        <section key={id}>
          <h2>{title}</h2>
          {/* Only what counts as an open question gets a question mark. */}
          <ReportLines
            lines={lines.map((it) => (it.mark === "warning" ? { ...it, mark: "none" } : it))}
            show={show}
          />
          {id === "dataModel" && <MissingColumns />}
        </section>
      ))}
      <NewerEdition />
      {design !== null && (
        <label className="check">
          <input
            type="checkbox"
            checked={ui.isRevealed}
            onChange={() => dispatch.setRevealed(!ui.isRevealed)}
          />
          Reveal the expected answers
        </label>
      )}
    </>
  );
}

function Score({ report }: { readonly report: WorksheetReport }): ReactElement {
  return (
    <>
      <div className={report.reached ? "verdict good" : "verdict"}>
        <p className="score">
          <b>{toTenth(report.total.points)}</b> of {report.total.of}
        </p>
        {/* The reasons for a design's verdict follow as findings. */}
        <p role="status">{shortVerdictText(report)}</p>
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
    </>
  );
}
