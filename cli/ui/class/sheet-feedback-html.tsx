import type { Mark, SheetGrade } from "../../../graders/class/index.ts";
import { withCode } from "../markdown/with-code.tsx";
import { staticPage } from "../page/static-page.tsx";
import { PageHeader } from "../parts/page-header.tsx";
import { VerdictCard } from "../report/verdict-card.tsx";
import { ScoreCards, SheetFinding, SheetSection } from "../worksheet/sheet-report.tsx";
import { resultText, taskTitle } from "./mark-words.ts";

const TONES = { passed: "good", failed: "bad", incomparable: "warn" } as const;

/** The page that a student gets for one sheet. */
export function sheetFeedbackHtml(mark: Mark, sheet: SheetGrade, notes: readonly string[]): string {
  const { verdict, scores, sections } = sheet.feedback;
  const { tickedAnswers } = sheet.parts;
  const title = taskTitle(mark.kata, [mark]);
  return staticPage(
    `${title}: feedback`,
    <>
      <PageHeader title={title} lead={notes.join(" ")} />
      <VerdictCard tone={TONES[sheet.status]} headline={resultText(mark, sheet)}>
        {verdict && <p>{withCode(verdict)}</p>}
      </VerdictCard>
      <ScoreCards scores={scores} />
      <p className="soft">
        {tickedAnswers > 0 &&
          `Of the points for the design, ${tickedAnswers} are for the answers that you ticked. `}
        Line numbers refer to <code>{mark.file}</code>.
      </p>
      {sections.map((section) => (
        <SheetSection key={section.title} title={section.title}>
          {section.lines.map((line, at) => (
            <SheetFinding key={at} {...line} />
          ))}
        </SheetSection>
      ))}
    </>,
  );
}
