import { expect, test } from "vitest";
import type { GradeReport } from "../../../../graders/model/grade-report.ts";
import { WatchSession, type GradeOptions, type WatchView } from "./watch-session.ts";

interface GradeCall {
  readonly options: GradeOptions;
  readonly signal: AbortSignal;
  answer(report: GradeReport): void;
  fail(error: Error): void;
}

function report(outcomes: Readonly<Record<string, string>>): GradeReport {
  const properties = Object.entries(outcomes).map(([id, outcome]) => ({
    id,
    outcome,
    polish: id === "polish",
  }));
  const held = properties.filter(({ outcome }) => outcome === "held").length;
  const verdict = held === properties.length ? "passed" : "failed";
  return {
    properties,
    verdict,
    reason: verdict === "failed" ? "rejected" : undefined,
    budgets: [],
    score: { properties: held, points: held },
  } as unknown as GradeReport;
}

function watched(): {
  session: WatchSession;
  calls: GradeCall[];
  views: WatchView[];
  recorded: GradeReport[];
} {
  const calls: GradeCall[] = [];
  const views: WatchView[] = [];
  const recorded: GradeReport[] = [];
  const session = new WatchSession({
    show: (view) => views.push(view),
    record: (graded) => recorded.push(graded),
    grade: (options, signal) =>
      new Promise((answer, fail) => {
        calls.push({ options, signal, answer, fail });
        signal.addEventListener("abort", () => fail(new Error("aborted")));
      }),
  });
  return { session, calls, views, recorded };
}

/** Lets pending promises run. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const GOOD = report({ a: "held", b: "held" });
const BAD = report({ a: "held", b: "violated" });

test("budgets run only after the idea holds", async () => {
  const { session, calls, views } = watched();
  session.run();
  await settle();
  calls[0]?.answer(BAD);
  await session.idle;
  expect(calls.map(({ options }) => options)).toEqual([{ budget: false }]);
  session.run();
  await settle();
  calls[1]?.answer(GOOD);
  await settle();
  calls[2]?.answer(GOOD);
  await session.idle;
  expect(calls.map(({ options }) => options.budget)).toEqual([false, false, true]);
  expect(views.map(({ state }) => state)).toEqual([
    "grading",
    "done",
    "grading",
    "done",
    "timing",
    "done",
  ]);
});

test("a save restarts a running grade, and only the last of many saves is graded", async () => {
  const { session, calls, views } = watched();
  session.run();
  await settle();
  for (let save = 0; save < 200; save += 1) session.run();
  await settle();
  expect(calls).toHaveLength(2);
  expect(calls[0]?.signal.aborted).toBe(true);
  calls[1]?.answer(BAD);
  await session.idle;
  expect(views.at(-1)).toMatchObject({ state: "done", report: BAD, grades: 1 });
});

test("focus checks the first failing property until it holds, then all of them", async () => {
  const { session, calls, views } = watched();
  session.run();
  await settle();
  calls[0]?.answer(BAD);
  await session.idle;
  session.toggleFocus();
  await settle();
  expect(calls[1]?.options).toEqual({ budget: false, only: "b" });
  calls[1]?.answer(report({ b: "held" }));
  await settle();
  expect(calls[2]?.options).toEqual({ budget: false });
  expect(views.at(-1)?.note).toBe("b holds now.");
  calls[2]?.answer(BAD);
  await session.idle;
});

test("with no failure, focus says so and grades nothing", async () => {
  const { session, calls, views } = watched();
  session.toggleFocus();
  await session.idle;
  expect(calls).toEqual([]);
  expect(views.at(-1)?.note).toContain("No property fails");
});

test("a grading error is shown, and the next save is graded as usual", async () => {
  const { session, calls, views } = watched();
  session.run();
  await settle();
  calls[0]?.fail(new Error("There is no attempt to grade."));
  await session.idle;
  expect(views.at(-1)).toMatchObject({ state: "broken", note: "There is no attempt to grade." });
  session.run();
  await settle();
  calls[1]?.answer(BAD);
  await session.idle;
  expect(views.at(-1)).toMatchObject({ state: "done" });
});

test("records full grades and grades that change the score", async () => {
  const { session, calls, recorded } = watched();
  for (const answer of [BAD, BAD, report({ a: "violated", b: "violated" })]) {
    session.run();
    await settle();
    calls.at(-1)?.answer(answer);
    await session.idle;
  }
  expect(recorded).toHaveLength(2);
  session.time();
  await settle();
  calls.at(-1)?.answer(GOOD);
  await session.idle;
  expect(recorded).toHaveLength(3);
});

test("polish does not hold the budgets back", async () => {
  const { session, calls } = watched();
  session.run();
  await settle();
  calls[0]?.answer(report({ a: "held", polish: "violated" }));
  await settle();
  expect(calls.map(({ options }) => options.budget)).toEqual([false, true]);
  await session.stop();
});
