import { describe, expect, test } from "vitest";
import type {
  BudgetResult,
  GradeReport,
  PropertyResult,
} from "../../../graders/model/grade-report.ts";
import type { Failure } from "../../../graders/model/outcome.ts";
import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import { rowsOf } from "../text/rows.ts";
import { gradeHtml } from "../report/grade-html.tsx";
import { gradeText, type GradeTextOptions } from "./grade-text.ts";
import { rankFailures } from "./rank-failures.ts";

const LONG = "a rather long sentence about what should have happened ".repeat(6);

function times<T>(length: number, make: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => make(index));
}

function held(id: string): PropertyResult {
  const rules = { rules: [1], rulesText: [`**Order.** ${LONG}`] };
  return { id, ...rules, points: 10, worth: 7, polish: false, outcome: "held", runs: 1, ms: 1 };
}

function broken(
  id: string,
  failure: Partial<Failure> = {},
  more: Partial<PropertyResult> = {},
): PropertyResult {
  return {
    ...held(id),
    claim: `the claim of ${id}`,
    outcome: "violated",
    failure: { what: `check of ${id}`, expected: "1", actual: "2", ...failure },
    replay: "t".repeat(120),
    ...more,
  };
}

function badInput(id: string, cases: number): PropertyResult {
  const missed = (index: number): { what: string; expected: string; actual: string } => ({
    what: `open(${-index - 1})`,
    expected: "throws RangeError",
    actual: "returned undefined",
  });
  const otherCases = times(cases - 1, (index) => missed(index + 1));
  return broken(id, { ...missed(0), otherCases }, { polish: true });
}

function budget(id: string, outcome: BudgetResult["outcome"]): BudgetResult {
  const points = times(5, (at) => ({ size: 10 ** at, attemptMs: 1 + at, referenceMs: 1 }));
  return {
    id,
    kind: "growth",
    what: LONG.slice(0, 90),
    rule: 1,
    limit: 0.4,
    outcome,
    slope: 1,
    points,
  };
}

function rejected(properties: PropertyResult[], more: Partial<GradeReport> = {}): GradeReport {
  return sampleReport({ reason: "rejected", properties, ...more });
}

function solved(polish: PropertyResult[]): GradeReport {
  return rejected([...times(12, (at) => held(`idea-${at}`)), ...polish], {
    solved: true,
    budgets: times(5, (at) => budget(`budget-${at}`, "within")),
    score: { points: 93, of: 100, judged: 100, properties: 63, budgets: 30 },
  });
}

function show(report: GradeReport, options: GradeTextOptions = {}): string {
  return gradeText(report, { cwd: process.cwd(), columns: 80, color: false }, options).trimEnd();
}

describe("the most telling failure", () => {
  const steps = (length: number): Partial<Failure> => ({
    steps: times(length, (at) => `step ${at}`),
  });

  test("is of the idea, an answer, short and narrow, in that order", () => {
    const ranked = rankFailures([
      broken("polish", steps(1), { polish: true }),
      broken("hangs", steps(1), { outcome: "timed-out" }),
      broken("long", steps(9)),
      held("fine"),
      broken("broad", steps(2), { rules: [1, 2] }),
      broken("narrow", steps(2), { outcome: "errored" }),
    ]);
    expect(ranked.map(({ id }) => id)).toEqual(["narrow", "broad", "long", "hangs", "polish"]);
  });

  const report = rejected([
    badInput("bad-size", 3),
    broken("long", steps(9)),
    broken("short", steps(2)),
  ]);

  test("is shown whole, before a line for each other one and for polish", () => {
    const text = show(report);
    expect(text.match(/check of \w+/g)).toEqual(["check of short"]);
    expect(text).toMatch(
      /✗ long +goal: the claim of long\nPolish \(edge cases\), for later \(7 points\): bad-size\n.*--all\n\n✗ failed/,
    );
    expect(text).not.toContain("open(-1)");
  });

  test("is followed by all others with --all", () => {
    expect(show(report, { all: true })).toMatch(
      /check of short[^]*check of long[^]*open\(-3\)[^]*✗ failed/,
    );
  });

  test("alone starts open on the page", () => {
    const page = gradeHtml(report, process.cwd());
    expect(page.match(/(?<= open=""><summary><h3>)[^<]+/g)).toEqual(["The claim of short"]);
  });

  test("is polish when --only asks for it", () => {
    const properties = [{ ...held("idea"), outcome: "not-run" as const }, badInput("bad-size", 3)];
    const text = show(rejected(properties, { options: { budget: true, only: "bad-size" } }));
    expect(text).toMatch(/Goal[^]*open\(-3\)/);
  });
});

test("a stub that rejects is not written yet", () => {
  const text = show(
    rejected([broken("first", { actual: "rejects with Error: unimplemented: hedge" })]),
  );
  expect(text).toContain("Not written yet: hedge");
  expect(text).not.toContain("check of first");
});

describe("a solved kata with polish left", () => {
  test("says so, lists every missed case under one heading, and points to the review", () => {
    const text = show(solved([badInput("bad-size", 30)]));
    expect(text).toContain("✓ Solved, 93/100");
    expect(text.match(/open\(-\d+\)/g)).toHaveLength(30);
    expect(text.match(/RangeError/g)).toHaveLength(1);
    expect(text).toContain("Should throw RangeError:");
    expect(text).toMatch(/kata review lru-cache$/);
    expect(text).not.toMatch(/failed|✗/);
  });

  test("has no failure on its page or with --all", () => {
    const report = solved([badInput("bad-size", 3)]);
    const body = gradeHtml(report, process.cwd()).split("<body>")[1];
    expect(body).toMatch(/>93<small>[^]*>Solved<[^]*Left to polish[^]*open\(-3\)/);
    expect(body).not.toMatch(/failed|✗|Fix this/);
    expect(show(report, { all: true })).not.toMatch(/failed|✗/);
  });

  test("is not called solved by a trial", () => {
    const trial = { ...solved([badInput("bad-size", 2)]), options: { budget: true, runs: 1 } };
    expect(show(trial)).toMatch(/✓ the main rules hold[^]*does not count/);
  });
});

describe("a level", () => {
  const budgetedRules = [{ rule: 5, text: "**Cost.** `count` takes O(log n)." }];
  const score = { points: 7, of: 100, judged: 14, properties: 7, budgets: 0 } as const;
  const levels = { judged: 2, of: 5, minutes: [3, 4] };

  test("passes with polish left, and warns of the budgets to come", () => {
    const report = rejected([held("idea"), badInput("bad-size", 2)], { levels, score });
    const text = show(report, { budgetedRules });
    expect(text).toMatch(/At level 5, budgets will check:\n +Rule 5: Cost\. `count`/);
    expect(text).toMatch(/✓ level 2 passed[^]*Level 3 is open/);
    expect(text).not.toContain("failed");
  });

  test("that fails says nothing of passes or later budgets", () => {
    const text = show(rejected([broken("idea")], { levels, score }), { budgetedRules });
    expect(text).toContain("Level 2 of 5.");
    expect(text).not.toMatch(/passed|budgets will/i);
  });

  test("over a budget is not called passed", () => {
    const report = rejected([held("idea")], {
      reason: "over-budget",
      budgets: [budget("grows", "over")],
      levels: { judged: 2, of: 2, minutes: [3, 4] },
    });
    expect(show(report)).toContain("✗ failed: the answers are correct, but a budget is exceeded");
    expect(show(report)).not.toMatch(/passed/i);
  });
});

describe("with the command and the next prompt, 50 rows hold", () => {
  const fifteen = (failure: Partial<Failure>): GradeReport =>
    rejected([...times(15, (at) => broken(`property-${at}`, failure)), badInput("bad-size", 9)]);
  const story = {
    setting: "5 nodes",
    lanes: ["n0", "n1"],
    faults: times(6, () => "n0 crashes at 100 ms, back 100 ms later"),
    rows: times(200, (at) => ({
      at,
      lane: "n0",
      kind: "write" as const,
      text: `stores x = v${at}`,
    })),
    hidden: 0,
  };
  const place = { file: "lru-cache.ts", line: 1, column: 1 };
  const errors = (message: string): GradeReport =>
    sampleReport({
      verdict: "ungradable",
      reason: "does-not-compile",
      typeProblems: times(20, () => ({ ...place, code: "TS2322", message })),
    });
  const overBudget = rejected(
    [...times(15, (at) => held(`property-${at}`)), badInput("bad-size", 9)],
    {
      reason: "over-budget",
      budgets: times(8, (at) => budget(`budget-${at}`, "over")),
      output: "log\n".repeat(99),
    },
  );

  test.each<[string, GradeReport, RegExp]>([
    [
      "a long script",
      fifteen({ steps: times(300, (at) => `put(${at})`) }),
      /put\(299\)\n +Expected/,
    ],
    [
      "a timeline",
      fifteen({ steps: times(40, (at) => `at ${at} ms: ${LONG}`) }),
      /at 39 ms[^]*Got/,
    ],
    ["a cluster trace", fifteen({ story }), /^(?![^]*\n {2}…\n)[^]*Got[^]*v199/],
    ["a huge input", fifteen({ input: LONG.repeat(20), actual: LONG.repeat(9) }), /Goal[^]*Got/],
    ["much printing", fifteen({ printed: `${LONG}\n`.repeat(90) }), /Got[^]*Printed/],
    ["budget charts", overBudget, /▇[^]*budget-7/],
    ["type errors", errors(LONG), /TS2322[^]*and 1\d more/],
    ["a huge type error", errors(LONG.repeat(30)), /TS2322/],
    [
      "much polish",
      solved(times(5, (at) => badInput(`bad-${at}`, 80))),
      /bad-0[^]*bad-4[^]*Solved/,
    ],
  ])("%s", (_, report, kept) => {
    const text = show(report);
    expect(rowsOf(text, 80)).toBeLessThanOrEqual(48);
    expect(text).toMatch(kept);
    expect(text).toMatch(/--all\n[^]*Took 0\.0 s/);
    expect(rowsOf(show(report, { all: true }), 80)).toBeGreaterThan(48);
  });
});

test("a chart comes before a long script, in the terminal and on the page", () => {
  const points: [number, number][] = [
    [0, 0],
    [60_000, 7],
  ];
  const chart = [
    { title: "<replicas>", isOnOff: false, series: [{ role: "yours" as const, points }] },
  ];
  const report = rejected([
    broken("script", { steps: times(5, (at) => `tick(${at})`) }),
    broken("loop", { chart, input: LONG.repeat(2) }),
  ]);
  expect(show(report)).toMatch(/<replicas> ▁+█+ 0 to 7\n +0 s +60 s/);
  const page = gradeHtml(report, process.cwd());
  expect(page).toContain("yours: 0 at 0 s, 7 at 60 s.");
  expect(page).not.toContain("<replicas>");
});

describe.each([
  ["terminal", (report: GradeReport) => show(report)],
  ["page", (report: GradeReport) => gradeHtml(report, process.cwd())],
])("the %s", (_, render) => {
  test("counts polish apart from the idea", () => {
    const report = rejected([broken("order"), ...times(4, (at) => badInput(`bad-${at}`, 1))]);
    expect(render(report)).toMatch(/fails 5 of 5 properties\. Of those, 4 are only polish/);
  });

  test("tells two spellings of a name apart", () => {
    const report = rejected([broken("order", { steps: ["\u00e9 types", "e\u0301 types"] })]);
    expect(render(report)).toMatch(/\\u00e9 types[^]*e\\u0301 types/);
  });

  test("shows a cluster's setup, and the whole of the row that ends a long trace", () => {
    const text = `append(${"padding 0, ".repeat(6)}culprit true, ${"padding 0, ".repeat(3)}end 0)`;
    const rows = times(50, (at) => ({ at, lane: "n0", kind: "message" as const, text }));
    const story = { setting: "", setup: "{r 1, w 3}", faults: [], lanes: ["n0"], rows, hidden: 0 };
    expect(render(rejected([broken("order", { story })]))).toMatch(
      /Setup:? +\{r 1, w 3\}[^]*culprit/,
    );
  });
});
