import type { EstimateGrade } from "../../../graders/designs/grading/estimates/grade-estimates.ts";
import type { WorksheetReport } from "../../../graders/designs/grading/worksheet-report.ts";
import { formatQuantity } from "../../../graders/designs/quantity/format-quantity.ts";
import { type ReportLine, markOf } from "./report-line.ts";

/** Each answer with the value that it was read as. Blank rows share a line, and do not reveal the answer. */
export function estimateLines({ estimates: { rows }, isRevealed }: WorksheetReport): ReportLine[] {
  const having = (status: EstimateGrade["status"]): EstimateGrade[] =>
    rows.filter((row) => row.status === status);
  return [
    ...rows
      .filter(({ status }) => status !== "blank" && status !== "missing")
      .map((row) => answerLine(row, isRevealed)),
    ...listLine("blank", having("blank")),
    ...listLine("row missing", having("missing")),
  ];
}

/** These have no points, so there is no share to show and nothing to claim. */
export function practiceLines({ practice = [], isRevealed }: WorksheetReport): ReportLine[] {
  return practice.map((row) => ({
    mark: markOf(row.credit),
    text: `line ${row.line} ${row.id}: ${reading(row, isRevealed)}`,
    more: [row.slip?.text ?? [], row.formulaAlone === true ? "write the figure too" : [], row.notes]
      .flat()
      .join("; "),
  }));
}

function answerLine(row: EstimateGrade, isRevealed: boolean): ReportLine {
  const { id, line, credit, slip, notes, formulaAlone } = row;
  const alone =
    formulaAlone === true
      ? "a formula alone earns half of the points: write the figure too"
      : undefined;
  const percent = credit === 1 ? "" : `, ${Math.round(credit * 100)} %`;
  return {
    id: `estimates.${id}`,
    mark: markOf(credit),
    text: `line ${line} ${id}: ${reading(row, isRevealed)}${percent}`,
    more: [slip?.text, alone, ...notes].filter((note) => note !== undefined).join("; "),
  };
}

function reading(
  { kind, answer, value, status, carried, ratio, expected, expectedFromOwn }: EstimateGrade,
  isRevealed: boolean,
): string {
  if (value === undefined) return `"${answer}" was not read`;
  const read = formatQuantity(value, kind);
  const isPlain = read.replaceAll(" ", "") === answer.replaceAll(" ", "").replace("k", "K");
  const yours = isPlain ? answer : `"${answer}" is ${read}`;
  if (status === "ok") return carried ? `${yours}, which follows from your earlier answers` : yours;
  const wanted = carried ? (expectedFromOwn ?? expected) : expected;
  if (!isRevealed) return `${yours}, which is too ${value > wanted ? "high" : "low"}`;
  const right = formatQuantity(wanted, kind);
  return `${yours}, expected ${right}${carried ? " from your earlier answers" : ""} (${times(ratio)})`;
}

function listLine(what: string, rows: readonly EstimateGrade[]): ReportLine[] {
  if (rows.length === 0) return [];
  const named = rows.map(({ id, line }) => (line === undefined ? id : `${id} (line ${line})`));
  return [{ mark: "warning", text: `${what}: ${named.join(", ")}` }];
}

function times(ratio: number | undefined): string {
  if (ratio === undefined) return "";
  if (ratio >= 1e4) return `${ratio.toExponential(0)} times off`;
  return `${ratio < 10 ? Math.round(ratio * 10) / 10 : Math.round(ratio)} times off`;
}
