import { fillTemplate, readBoard } from "../../../graders/designs/index.ts";
import { transcriptOf } from "../../../graders/rounds/index.ts";
import { reviewWorksheet } from "../../../graders/worksheets/index.ts";
import { headline } from "../../ui/worksheet/report-line.ts";
import {
  notCheckedSection,
  reportSections,
  type SectionId,
} from "../../ui/worksheet/report-sections.ts";
import { shortVerdictText } from "../../ui/worksheet/report-summary.ts";
import { designText } from "./design-text.ts";
import { fenced } from "./fenced.ts";
import type { GradedDesign } from "./graded-design.ts";

/** The report sections to include. The other sections give editing instructions, or reveal our answers. */
const FINDINGS: ReadonlySet<SectionId> = new Set([
  "problems",
  "estimates",
  "dataModel",
  "api",
  "requests",
  "boxes",
  "tests",
  "questions",
]);

const MARKS: Readonly<Record<string, string>> = { good: "Passes: ", bad: "Fails: " };

/**
 * The task, the design and kata's findings, in Markdown. It has none of our answers.
 * @param labelOf what to put before a line of the design, by its number in the sheet
 */
export function designDescription(
  { system, sheet, worksheet, report, session, set }: GradedDesign,
  labelOf?: (line: number) => string,
): string {
  const { withstood } = reviewWorksheet(system, worksheet, report, set, {
    skipsRemedies: true,
  });
  const sections = reportSections(report, "app", withstood).filter(({ id }) => FINDINGS.has(id));
  return fillTemplate("design-description.md.hbs", {
    prompt: system.prompt,
    requirements: system.requirements.map(({ text: what, target = "" }) => ({ what, target })),
    figures: Object.entries(system.assumptions).map(
      ([id, { label, value }]) => `${label}: ${report.overrides[id] ?? value}`,
    ),
    design: fenced(designText(system, sheet, labelOf)),
    notes: readBoard(sheet).sketch.notes.map((note) => note.text.replace(/\s+/g, " ")),
    conversation: session === undefined ? [] : transcriptOf(session),
    verdict: shortVerdictText(report),
    hasNewFigures: Object.keys(set).length > 0,
    findings: sections.map(({ title, lines }) => ({
      title,
      lines: lines.map((line) => (MARKS[line.mark] ?? "") + headline(line, "app")),
    })),
    unchecked: notCheckedSection(report, "app").lines.map((line) => line.text),
  });
}
