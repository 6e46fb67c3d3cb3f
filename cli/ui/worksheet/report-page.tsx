import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ReactNode } from "react";
import { linesFor, type Worksheet, type WorksheetReport } from "../../../graders/designs/index.ts";
import { PACKAGE_ROOT, shellWord, withLf } from "../../../graders/files/index.ts";
import { IncidentFigure } from "../incident/incident-figure.tsx";
import { withCode } from "../markdown/with-code.tsx";
import { staticPage } from "../page/static-page.tsx";
import { Banner } from "../parts/banner.tsx";
import { PageHeader } from "../parts/page-header.tsx";
import { VerdictCard } from "../report/verdict-card.tsx";
import { replayTable } from "./replay-lines.ts";
import { inWords, type ReportLine } from "./report-line.ts";
import { runLines } from "./run-lines.ts";
import { ScoreCards, SheetFinding, SheetSection } from "./sheet-report.tsx";
import { type ReportExtras, wholeReport } from "./whole-report.ts";

const MAX_CHOICES = 100;
const REPLAY_COLUMNS = 90;

/** The options that the worksheet was graded with. The command that saves the disputes repeats them. */
interface GradeOptions {
  readonly file?: string;
  readonly rulings?: string;
  readonly set?: readonly string[];
}

/**
 * Renders a report as a page. Checking a missed point disputes it; the page shows the command that saves the
 * disputes.
 */
export function reportPage(
  report: WorksheetReport,
  worksheet: Worksheet,
  options: GradeOptions,
  extras: ReportExtras = {},
): string {
  const { title, total, claimed, reached } = report;
  const { scores, details, summary, verdict, notes, count } = wholeReport(report, extras);
  // Put "Not checked" last, since a page is read from the top, unlike terminal output.
  const fromTheTop = summary.toSorted(
    (a, b) => Number(a.id === "notChecked") - Number(b.id === "notChecked"),
  );
  // Normalize line endings, as a browser does before it checks the script's CSP hash.
  const script = withLf(
    readFileSync(join(PACKAGE_ROOT, "templates/worksheets/report/claims.js"), "utf8"),
  );
  return staticPage(
    `${title}: worksheet report`,
    <>
      <PageHeader title={title} context={<code>{options.file}</code>} />
      <VerdictCard tone={reached ? "good" : "bad"} headline={withCode(verdict)}>
        {count && <p>{count}</p>}
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </VerdictCard>
      <ScoreCards scores={scores} />
      {[...fromTheTop, ...details].map((section) => (
        <SheetSection key={section.id} title={section.title}>
          {section.lines.map((item, at) => (
            <SheetFinding key={at} {...item} {...inWords(item)} details={detailsOf(item)}>
              {item.code && <pre translate="no">{item.code.join("\n")}</pre>}
              {item.run && (
                <pre translate="no">{runLines(item.run, REPLAY_COLUMNS).join("\n")}</pre>
              )}
              {item.replay && (
                <pre translate="no">{replayTable(item.replay, REPLAY_COLUMNS).join("\n")}</pre>
              )}
              {item.incident && <IncidentFigure result={item.incident} />}
              <Claim item={item} report={report} worksheet={worksheet} />
            </SheetFinding>
          ))}
        </SheetSection>
      ))}
      <Banner
        id="claims"
        role="status"
        data-points={scores.length === 0 ? "" : (claimed ?? total).points}
        data-of={total.of}
        data-command={gradeCommand(options)}
        hidden
      >
        <span />
        <code tabIndex={0} />
      </Banner>
    </>,
    script,
  );
}

interface ClaimProps {
  readonly item: ReportLine;
  readonly report: WorksheetReport;
  readonly worksheet: Worksheet;
}

/**
 * Controls to dispute a missed point by naming a worksheet line. Hidden if the point is earned or already
 * overridden.
 */
function Claim({ item, report, worksheet }: ClaimProps): ReactNode {
  const { id, mark } = item;
  if (id === undefined || mark === "good" || mark === "none") return undefined;
  const choices = linesFor(worksheet, id).slice(0, MAX_CHOICES);
  const expectation = report.expectations.find((it) => it.id === id);
  if (choices.length === 0 || expectation?.ruling !== undefined) return undefined;
  const gain = expectation === undefined ? 0 : expectation.worth * (1 - expectation.credit);
  const name = expectation?.label ?? item.text;
  return (
    <div className="claim button-row" data-id={id} data-gain={gain}>
      <label>
        <input type="checkbox" aria-label={`Dispute this point: ${name}`} /> Dispute this point
      </label>
      <select
        aria-label={`The line that earns it: ${name}`}
        defaultValue={expectation?.line ?? item.line}
      >
        {choices.map(({ line, text }) => (
          <option key={line} value={line}>{`line ${line}: ${text}`}</option>
        ))}
      </select>
    </div>
  );
}

function gradeCommand({ file = "", rulings, set = [] }: GradeOptions): string {
  const words = [file];
  if (rulings !== undefined) words.push("--rulings", rulings);
  for (const assumption of set) words.push("--set", assumption);
  return `kata worksheet grade ${words.map(shellWord).join(" ")}`;
}

function detailsOf({ steps = [], stepNotes = [], more }: ReportLine): string[] {
  const listed = steps.map((step, at) => [step, stepNotes[at]].filter(Boolean).join(" · "));
  return more ? [...listed, more] : listed;
}
