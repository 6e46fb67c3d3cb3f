import {
  pathFrom,
  withoutControls,
  type GradeReport,
  type PropertyResult,
  BUDGET_POINTS,
  PROPERTY_POINTS,
} from "../../../graders/index.ts";
import { scopeOf } from "../../../graders/practice/record/grade.ts";
import type { CliContext } from "../../context.ts";
import { padEnd, truncate } from "../terminal/fit.ts";
import { MARKS } from "../terminal/marks.ts";
import { createStyle, textWidth, type Style } from "../terminal/style.ts";
import { wrap } from "../terminal/wrap.ts";
import { budgetText } from "./budget-text.ts";
import { failureBlock, replayLines } from "./failure-text.ts";
import { ADVISORY, formatPoints, frameIn } from "./grade-facts.ts";
import { levelStep, levelsText } from "./level-text.ts";

const MAX_OUTPUT_LINES = 8;
const MAX_PROBLEMS = 5;
/** The columns that a property's line needs besides its ID and mark: points and the longest outcome. */
const RESULT_WIDTH = 28;

const OVER_BUDGET = {
  time: "Look for work that every call repeats.",
  growth: "Look for a scan or copy that gets longer as the data grows.",
  count: "Look for calls or messages that you could skip or combine.",
  memory: "Look for data that you keep longer, or in a larger form, than you need.",
};

type Where = Pick<CliContext, "cwd" | "columns" | "color">;

/**
 * A grade as a person reads it: properties, what broke, budgets, score, verdict, what next.
 * @param retryCommand the command to suggest for code that could not be graded
 */
export function gradeText(report: GradeReport, ctx: Where, retryCommand = "grade"): string {
  const style = createStyle(ctx.color);
  const width = Math.min(ctx.columns, 100);
  const failed = report.properties.filter(({ outcome }) => !["held", "not-run"].includes(outcome));
  const blocks = [
    style.bold(`${report.kata}: ${pathFrom(ctx.cwd, report.subject.file)}`),
    forbiddenBlock(report, style, ctx, width),
    typeBlock(report, style, ctx, width),
    propertyBlock(report, style, width),
    unwrittenBlock(report, failed.filter(isUnwritten), style, width),
    ...failed
      .filter((property) => !isUnwritten(property))
      .map((property) =>
        [failureBlock(report, property, style, width), ...replayLines(report, property)].join("\n"),
      ),
    budgetBlock(report, style, width),
    // A failure shows the output of its own input.
    failed.length === 0 ? outputBlock(report, style) : "",
    verdictBlock(report, style, width, retryCommand),
  ];
  return `${blocks.filter((block) => block !== "").join("\n\n")}\n`;
}

function forbiddenBlock({ denials }: GradeReport, style: Style, ctx: Where, width: number): string {
  if (denials.length === 0) return "";
  const more = denials.length - MAX_PROBLEMS;
  const rest = more > 0 ? [`  … and ${more} more`] : [];
  const lines = denials.slice(0, MAX_PROBLEMS).flatMap((use) => {
    const { file, line, column, what, why, instead } = use;
    const place = `${pathFrom(ctx.cwd, file)}:${line}:${column}`;
    return [
      `  ${style.red(MARKS.bad)} ${place}  ${style.bold(withoutControls(what))}`,
      wrap(
        `Not allowed: ${withoutControls(why)}. Instead, ${withoutControls(instead)}.`,
        width,
        "    ",
      ),
    ];
  });
  return [style.bold("Not allowed"), ...lines, ...rest].join("\n");
}

function typeBlock(report: GradeReport, style: Style, ctx: Where, width: number): string {
  if (report.typeProblems.length === 0) return "";
  const more = report.typeProblems.length - MAX_PROBLEMS;
  const rest = more > 0 ? [`  … and ${more} more`] : [];
  const lines = report.typeProblems
    .slice(0, MAX_PROBLEMS)
    .flatMap(({ file, line, column, code, message }) => [
      `  ${style.red(MARKS.bad)} ${pathFrom(ctx.cwd, file)}:${line}:${column}  ${style.dim(code)}`,
      wrap(withoutControls(message), width, "    "),
    ]);
  return [style.bold("Types"), ...lines, ...rest].join("\n");
}

function propertyBlock(
  { properties, options, verdict }: GradeReport,
  style: Style,
  width: number,
): string {
  const shown = properties.filter(({ id }) => options.only === undefined || options.only === id);
  if (shown.length === 0 || verdict === "ungradable" || options.replay !== undefined) return "";
  const idWidth = Math.max(...shown.map(({ id }) => textWidth(id)));
  const isNarrow = idWidth + RESULT_WIDTH + MARKS.none.length > width;
  const lines = shown.map((property) => {
    const { id, outcome } = property;
    const worth = formatPoints(property.worth);
    const got = outcome === "held" ? worth : "0";
    const note = outcome === "held" ? "" : `  ${outcome}`;
    const value = `${got.padStart(4)} of ${worth.padStart(4)}${note}`;
    const name = isNarrow ? `${id}\n    ` : `${padEnd(id, idWidth)}  `;
    return `  ${markOf(outcome, style)} ${name}${value}`;
  });
  return [style.bold("Properties"), ...lines].join("\n");
}

const UNWRITTEN = /^threw Error: unimplemented: (.+)$/;

function isUnwritten({ failure }: PropertyResult): boolean {
  return UNWRITTEN.test(failure?.actual ?? "");
}

/** Groups the properties that only hit the stub's `unimplemented` error, by method. */
function unwrittenBlock(
  { subject }: GradeReport,
  properties: readonly PropertyResult[],
  style: Style,
  width: number,
): string {
  const byMethod = new Map<string, { line: string; ids: string[] }>();
  for (const { id, failure } of properties) {
    const name = UNWRITTEN.exec(failure?.actual ?? "")?.[1] ?? "";
    const line = /:(\d+):\d+\)?$/.exec(frameIn(subject.file, failure?.stack) ?? "")?.[1];
    const known = byMethod.get(name) ?? { line: "", ids: [] };
    byMethod.set(name, { line: line ?? known.line, ids: [...known.ids, id] });
  }
  return [...byMethod]
    .map(([name, { line, ids }]) => {
      const place = line === "" ? name : `${name}, line ${line}`;
      const headline = style.bold(`Not written yet: ${place}`);
      const text = wrap(`Needed by ${ids.join(", ")}.`, width, "  ");
      return `${style.yellow(MARKS.warning)} ${headline}\n${text}`;
    })
    .join("\n\n");
}

function budgetBlock(
  { budgets, levels, options, properties, advisory }: GradeReport,
  style: Style,
  width: number,
): string {
  if (budgets.length === 0) {
    const partial = options.only !== undefined || options.replay !== undefined;
    const isEarlyLevel = levels !== undefined && levels.judged < levels.of;
    if (partial || isEarlyLevel || !options.budget || properties.length === 0) return "";
    const text = "not measured until every property holds";
    return [style.bold("Budgets"), wrap(text, width, `  ${MARKS.part} `, "    ")].join("\n");
  }
  const idWidth = Math.max(...budgets.map(({ id }) => textWidth(id)));
  return [
    style.bold("Budgets"),
    ...budgets.map((budget) => budgetText(budget, idWidth, style, width)),
    ...(advisory === true ? [wrap(ADVISORY, width, "  ")] : []),
  ].join("\n");
}

function outputBlock({ output }: GradeReport, style: Style): string {
  // Node's out-of-memory report is not the attempt's output.
  const printed = output.split("<--- Last few GCs --->")[0] ?? "";
  if (printed.trim() === "") return "";
  const lines = withoutControls(printed.trim()).split("\n");
  const shown = lines
    .slice(0, MAX_OUTPUT_LINES)
    .map((line) => `  ${style.dim(truncate(line, 200))}`);
  const more = lines.length > shown.length ? [`  … ${lines.length - shown.length} more lines`] : [];
  return [style.bold("Your code printed"), ...shown, ...more].join("\n");
}

function verdictBlock(
  report: GradeReport,
  style: Style,
  width: number,
  retryCommand: string,
): string {
  const { verdict, reason, detail, score, options, times } = report;
  const paint =
    verdict === "passed" ? style.green : verdict === "failed" ? style.red : style.yellow;
  const mark = {
    passed: MARKS.good,
    failed: MARKS.bad,
    inconclusive: MARKS.part,
    ungradable: MARKS.warning,
  }[verdict];
  const { judged = 0, of = 0 } = report.levels ?? {};
  const lacksBudgets = !options.budget && scopeOf(report) === "properties";
  const part = judged < of ? `level ${judged} ` : lacksBudgets ? "properties " : "";
  const what = verdict === "passed" ? `${part}passed` : verdict;
  const headline = paint(style.bold(`${mark} ${what}${reason === undefined ? "" : `: ${reason}`}`));
  if (options.replay !== undefined && verdict === "passed") {
    return `${paint(style.bold(`${mark} This input passes now.`))}\n  For a score: kata grade ${report.kata}`;
  }
  const lines = [headline];
  for (const text of [detail, levelsText(report)]) {
    if (text !== undefined) lines.push(wrap(withoutControls(text), width, "  "));
  }
  if (verdict !== "ungradable" && options.replay === undefined) {
    const parts = `properties ${formatPoints(score.properties)}/${PROPERTY_POINTS}, budgets ${formatPoints(score.budgets)}/${BUDGET_POINTS}`;
    lines.push(
      wrap(`Score ${style.bold(`${formatPoints(score.points)}/100`)}  (${parts})`, width, "  "),
    );
    if (score.judged < 100) {
      lines.push(
        wrap(`This run covered ${formatPoints(score.judged)} of the 100 points.`, width, "  "),
      );
    }
  }
  if (options.runs !== undefined) {
    const runs = `With --runs ${options.runs} this grade is a trial: it does not count as a pass.`;
    lines.push(wrap(runs, width, "  "));
  } else if (options.pins === false) {
    lines.push(
      wrap("With --no-pins this grade is a trial: it does not count as a pass.", width, "  "),
    );
  } else if (verdict === "passed" && lacksBudgets) {
    lines.push(wrap("Without budgets, it does not count as a pass.", width, "  "));
  }
  const run = `${(times.totalMs / 1000).toFixed(1)} s, seed ${report.seed}, spec ${report.specHash}`;
  lines.push(style.dim(wrap(run, width, "  ")));
  const next = levelStep(report) ?? nextStep(report, retryCommand);
  if (next !== "" && options.replay === undefined) lines.push(wrap(next, width, "  "));
  return lines.join("\n");
}

function nextStep(report: GradeReport, retryCommand: string): string {
  const { kata, verdict, reason, score } = report;
  if (verdict === "passed" && scopeOf(report) === "whole")
    return report.advisory === true ? "" : `Compare with ours: kata review ${kata}`;
  if (verdict === "passed") return `For a full grade: kata grade ${kata}`;
  if (reason === "over-budget") {
    const { kind = "time" } = report.budgets.find(({ outcome }) => outcome === "over") ?? {};
    return `${OVER_BUDGET[kind]} Stuck? kata hint ${kata}`;
  }
  if (verdict === "ungradable") return `Fix it and grade again: kata ${retryCommand} ${kata}`;
  if (reason === "rejected" && score.properties === 0)
    return `Read the rules: kata show ${kata} --rules`;
  if (reason === "rejected") return `Stuck? kata hint ${kata}`;
  return "";
}

function markOf(outcome: string, style: Style): string {
  if (outcome === "held") return style.green(MARKS.good);
  return outcome === "not-run" ? style.dim(MARKS.part) : style.red(MARKS.bad);
}
