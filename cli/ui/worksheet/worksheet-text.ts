import type { IncidentResult, Replay, WorksheetReport } from "../../../graders/designs/index.ts";
import { withoutControls } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import { chartLines } from "../incident/chart-lines.ts";
import { isPlain, MARKS } from "../text/marks.ts";
import { type Style, createStyle } from "../text/style.ts";
import { wrap } from "../text/wrap.ts";

import { replayList, replayTable } from "./replay-lines.ts";
import { headline } from "./report-line.ts";
import type { ReportSection } from "./report-sections.ts";
import type { ScoreRow } from "./report-summary.ts";
import { type ReportExtras, wholeReport } from "./whole-report.ts";
import { isDisputed } from "./next-step.ts";

type TextContext = Pick<CliContext, "columns" | "color">;

/**
 * Formats a graded worksheet for the terminal: how each part was read, and then what is left to do or where
 * points were lost, since a terminal shows the end.
 *
 * @param file the path to display
 */
export function worksheetText(
  report: WorksheetReport,
  file: string,
  ctx: TextContext,
  extras: ReportExtras = {},
): string {
  const style = createStyle(ctx.color);
  const width = Math.min(ctx.columns, 100);
  const { scores, details, summary, verdict, notes } = wholeReport(report, extras);
  const blocks = [
    headLines(report, file, width, style),
    ...(scores.length === 0 ? [] : [scoreLines(scores, width, style)]),
    ...[...details, ...summary].map((section) => block(section, width, style)),
    verdictLines(report, verdict, notes, width, style),
  ];
  return `${blocks.join("\n\n")}\n`;
}

function headLines(
  { system, edition, overrides, parsed, design }: WorksheetReport,
  file: string,
  width: number,
  style: Style,
): string {
  const set = Object.entries(overrides).map(([name, value]) => `${name}=${value}`);
  const { rows, slots } = parsed;
  return [
    style.bold(wrap(`${system}: ${withoutControls(file)}`, width)),
    `Graded by edition ${edition} of the rules`,
    ...(set.length === 0 ? [] : [wrap(`with ${withoutControls(set.join(", "))}`, width)]),
    ...(design?.isComputed === false
      ? []
      : [
          wrap(
            `Filled in: ${rows.filled} of ${rows.asked} estimates, ${slots.filled} of ${slots.asked} sections${design === null ? "" : " (requirements, decisions and bottlenecks earn no points)"}`,
            width,
          ),
        ]),
  ].join("\n");
}

const LABEL_WIDTH = 18;
const SCORE_WIDTH = 9;

function scoreLines(scores: readonly ScoreRow[], width: number, style: Style): string {
  return scores
    .map(({ label, score, detail }) => {
      const head = label.padEnd(LABEL_WIDTH) + score.padEnd(SCORE_WIDTH);
      if (detail === "") return style.bold(head.trimEnd());
      return wrap(detail, width, style.bold(head), " ".repeat(LABEL_WIDTH + SCORE_WIDTH));
    })
    .join("\n");
}

function block({ id, title, lines }: ReportSection, width: number, style: Style): string {
  const colors = { good: style.green, bad: style.red, warning: style.yellow, part: style.yellow };
  const shown = lines.flatMap((item) => {
    const { mark, more, replay, incident, steps = [], code = [] } = item;
    const color = mark === "none" ? (it: string) => it : colors[mark];
    const sign = id === "notChecked" ? "-" : color(MARKS[mark]);
    return [
      wrap(withoutControls(headline(item, "terminal")), width, `  ${sign} `, "    "),
      ...steps.map((step) => wrap(withoutControls(step), width, "      ", "         ")),
      ...code.map((line) => `      ${style.bold(withoutControls(line))}`),
      ...(replay === undefined ? [] : replayLines(replay, width)),
      ...(incident === undefined ? [] : incidentLines(incident, width, style)),
      ...(more === undefined || more === "" ? [] : [wrap(withoutControls(more), width, "      ")]),
    ];
  });
  return [style.bold(title), ...shown].join("\n");
}

function replayLines(replay: Replay, width: number): string[] {
  const indent = "      ";
  const layOut = isPlain() ? replayList : replayTable;
  return ["", ...layOut(replay, width - indent.length).map((line) => indent + line), ""];
}

function incidentLines(result: IncidentResult, width: number, style: Style): string[] {
  const indent = "      ";
  const chart = chartLines(result, { width: width - indent.length, style, isSmall: true });
  return ["", ...chart.map((line) => line && indent + line), ""];
}

function verdictLines(
  report: WorksheetReport,
  verdict: string,
  notes: readonly string[],
  width: number,
  style: Style,
): string {
  const { reached, nextKatas, system, api, dataModel, design, isRevealed } = report;
  const mark = reached ? style.green(MARKS.good) : style.red(MARKS.bad);
  const hasUnused = (id: string): boolean =>
    (id.startsWith("api.") && api.unused.length > 0) ||
    (id.startsWith("dataModel.") && dataModel.unused.length > 0);
  const gate = design?.checks.find(
    ({ id, faults }) =>
      !isDisputed(report, id) && faults.some((it) => it.isGate && it.isQuestion !== true),
  );
  const claim = report.expectations.find(
    ({ id, credit, ruling }) =>
      credit === 0 &&
      ruling === undefined &&
      (gate === undefined ? hasUnused(id) : id === `design.${gate.id}`),
  )?.id;
  const outcome = [
    wrap(`${mark} ${verdict}`, width, "", "  "),
    ...notes.map((note) => wrap(note, width)),
  ];
  // Before every request works, other things to try would only compete with the next step.
  if (design?.isComputed === false && claim === undefined) return outcome.join("\n");
  return [
    ...outcome,
    ...(claim === undefined
      ? []
      : [
          wrap(
            gate === undefined
              ? `If kata missed a line, claim the points by adding:\n--accept ${claim}=<line>`
              : `If kata has misjudged your design, claim the points by adding:\n--accept "${claim}=<line>: <reason>"`,
            width,
          ),
        ]),
    ...(nextKatas.length === 0
      ? []
      : [wrap(`Katas to practice next: ${nextKatas.join(", ")}`, width)]),
    ...(isRevealed ? [] : [wrap("To see the expected answers beside yours, add --reveal", width)]),
    wrap(`Expected figures and designs: kata worksheet ${system} --for answers`, width),
  ].join("\n");
}
