import { plural, type GradeReport, type PropertyResult } from "../../graders/index.ts";
import { MARKS } from "../terminal/marks.ts";
import { withoutControls, type Style } from "../terminal/style.ts";
import { wrap } from "../terminal/wrap.ts";
import { condenseTrace } from "../trace/condense-trace.ts";
import { traceText } from "../trace/trace-text.ts";
import { aroundDifference } from "./around-difference.ts";
import { breakLongWords } from "./break-long-words.ts";
import { frameIn, plain, replayCommand } from "./grade-facts.ts";

const LONGEST_VALUE = 600;
const MOST_RULES_IN_FULL = 2;
const MOST_STEPS = 25;

/** One broken property: what it claims, its rules, the counterexample, and how to see it again. */
export function failureBlock(
  report: GradeReport,
  { id, claim, rules, rulesText, outcome, failure, replay }: PropertyResult,
  style: Style,
  width: number,
): string {
  const lines = [`${style.red(MARKS.bad)} ${style.bold(id)}  ${outcome}`];
  lines.push(field("Claim", claim, width));
  // Beside a trace there is room only for their names.
  lines.push(...ruleLines(rules, rulesText, failure?.story ? 0 : MOST_RULES_IN_FULL, width));
  if (failure !== undefined) {
    const { what, input, steps, stack } = failure;
    const shown = aroundDifference(failure.expected, failure.actual, LONGEST_VALUE);
    lines.push(field("Looked at", what, width));
    const isTold = steps !== undefined || failure.story !== undefined;
    if (!isTold && input !== what) lines.push(field("Input", input, width));
    if (steps !== undefined) lines.push(...stepLines(failure, width));
    lines.push(field("Expected", shown.expected, width), field("Got", shown.actual, width));
    lines.push(field("Thrown", frameIn(report.subject.file, stack), width));
    if (failure.story !== undefined) {
      const brief = condenseTrace(failure.story, `${what} ${failure.actual ?? ""}`);
      lines.push(traceText(brief, style, width, { cutsRows: true }));
      const more = "(shortened; for more, run the replay with kata trace in place of kata grade)";
      if (brief !== failure.story) lines.push(style.dim(wrap(more, width, "  ")));
    }
  }
  if (replay !== undefined) {
    // Not wrapped: it is there to be copied.
    lines.push(`  Replay     ${replayCommand(report, replay)}`);
  }
  return lines.filter((line) => line !== "").join("\n");
}

/** A rule or two in full; of more, their names: the statement has the words. */
function ruleLines(
  rules: readonly number[],
  texts: readonly string[],
  mostInFull: number,
  width: number,
): string[] {
  if (rules.length <= mostInFull) {
    return rules.map((rule, index) =>
      wrap(`Rule ${rule}: ${plain(texts[index] ?? "")}`, width, "  ", "    "),
    );
  }
  const names = rules.map((rule, index) => {
    const name = /^\*\*(.+?)\.?\*\*/.exec(texts[index] ?? "")?.[1];
    return name === undefined ? String(rule) : `${rule} ${name}`;
  });
  return [wrap(`${plural(rules.length, "Rule")} ${names.join(", ")}`, width, "  ", "    ")];
}

function stepLines(
  { input, steps = [], earlierSteps = 0 }: NonNullable<PropertyResult["failure"]>,
  width: number,
): string[] {
  const setup = /^\{"?setup"?:([\s\S]*?),"?steps"?:\[/.exec(input ?? "")?.[1];
  const skipped = earlierSteps + Math.max(0, steps.length - MOST_STEPS);
  const numbered = steps.slice(-MOST_STEPS).map((step, index) => {
    const label = `  ${String(skipped + index + 1).padStart(3)}. `;
    const shown = breakLongWords(withoutControls(step), width - label.length);
    return wrap(shown, width, label, " ".repeat(label.length));
  });
  const given = setup === undefined ? field("Input", input, width) : field("Set-up", setup, width);
  return [given, skipped === 0 ? "  Steps" : `  Steps      after ${skipped} more`, ...numbered];
}

function field(name: string, value: string | undefined, width: number): string {
  if (value === undefined || value === "") return "";
  const shown = breakLongWords(withoutControls(value), width - 13);
  return wrap(shown, width, `  ${name.padEnd(10)} `, " ".repeat(13));
}
