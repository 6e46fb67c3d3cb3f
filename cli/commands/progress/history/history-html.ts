import type { KataHistory, PastAttempt } from "../../../../graders/practice/record/kata-history.ts";
import { ratioText } from "../../../ui/grade/ratio-text.ts";
import { PAGE_CSS } from "../../../ui/page/page-css.ts";
import { renderPage } from "../../../ui/page/render-page.ts";
import { TRACE_CSS } from "../../../ui/page/trace-css.ts";
import { PAGE_MARK } from "../../../ui/page/write-page.ts";
import { barChart } from "./bar-chart.ts";
import { ratioChart, scoreChart } from "./history-charts.ts";
import { factsOf, noteOf, summaryOf, scoredGrades, verdictOf } from "./history-text.ts";
import { localTime } from "./local-time.ts";

/** How much of a kata is shown; more would make the page too large to open. */
interface Limits {
  readonly points: number;
  readonly attempts: number;
  readonly grades: number;
}

const SINGLE_KATA_LIMITS: Limits = { points: 200, attempts: 30, grades: 20 };
const MULTI_KATA_LIMITS: Limits = { points: 40, attempts: 6, grades: 10 };
/** How many katas are shown in full. The rest get one line each. */
const MAX_FULL_KATAS = 10;
const MAX_BARS = 100;

/** Attempts over time, as a self-contained page. */
export function historyHtml(katas: readonly KataHistory[]): string {
  const bars = katas.flatMap(({ kata, attempts }) =>
    attempts.flatMap(({ minutesToSolve }, index) => {
      const name = attempts.length > 1 ? `${kata} ${index + 1}` : kata;
      return minutesToSolve === undefined ? [] : [{ name, value: minutesToSolve }];
    }),
  );
  const limits = katas.length === 1 ? SINGLE_KATA_LIMITS : MULTI_KATA_LIMITS;
  const shown = latestFirst(katas).slice(0, MAX_FULL_KATAS);
  return renderPage("history/history.html.hbs", {
    mark: PAGE_MARK,
    css: TRACE_CSS + PAGE_CSS,
    summaries: katas.length > 1 ? katas.map(summaryOf) : undefined,
    katas: shown.map((history) => kataOf(history, limits)),
    omitted: katas.length - shown.length,
    minutes:
      bars.length === 0
        ? undefined
        : barChart({
            id: "minutes",
            title: "Minutes from start to solved",
            label: "minutes from start to solved",
            unit: "min",
            bars: bars.slice(-MAX_BARS),
          }),
  });
}

/** The most recently graded katas are the most interesting. */
function latestFirst(katas: readonly KataHistory[]): KataHistory[] {
  const latest = ({ attempts }: KataHistory): string =>
    attempts.at(-1)?.grades.at(-1)?.at ?? attempts.at(-1)?.startedAt ?? "";
  return katas.toSorted((a, b) => (latest(a) < latest(b) ? 1 : latest(a) > latest(b) ? -1 : 0));
}

function kataOf(history: KataHistory, limits: Limits): object {
  const { kata, attempts, specHash } = history;
  const grades = scoredGrades(attempts).slice(-limits.points);
  return {
    kata,
    specHash,
    score: scoreChart(history, grades),
    ratio: ratioChart(history, grades),
    attempts: attempts
      .map((attempt, index) => attemptOf(attempt, index + 1, limits))
      .slice(-limits.attempts),
  };
}

function attemptOf(attempt: PastAttempt, number: number, limits: Limits): object {
  const { startedAt, grades } = attempt;
  const shown = grades.slice(-limits.grades);
  return {
    number,
    started: startedAt === undefined ? undefined : localTime(startedAt),
    facts: factsOf(attempt).join(", "),
    earlier: grades.length > shown.length ? grades.length - shown.length : undefined,
    grades: shown.map((grade) => ({
      at: localTime(grade.at),
      verdict: verdictOf(grade),
      kind: grade.solved || grade.verdict === "passed" ? "held" : "broken",
      points: String(grade.points),
      ratio: ratioText(grade.ratio),
      spec: grade.isByOlderSpec ? `older spec ${grade.specHash}` : "",
      note: noteOf(grade),
    })),
  };
}
