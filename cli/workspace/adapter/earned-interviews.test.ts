import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { asked } from "../../../graders/fixtures/logged-round.ts";
import { BLANK_ROUND, shortenerSheet } from "../../../graders/fixtures/round-sheets.ts";
import { packageVersion } from "../../../graders/katas/index.ts";
import type { SessionEvent } from "../../../graders/rounds/index.ts";
import { createContext } from "../../context.ts";
import { openSession } from "../rounds/design/open-session.ts";
import { ensureReport } from "../rounds/design/round-files.ts";
import { runCli } from "../../dev/e2e/run-cli.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";

/** An interview that has passed, and whose worksheet would fail if it were graded now. */
async function passedInterview() {
  const { rounds, files, name: dir } = testWorkspace();
  const { id } = await rounds.start({ system: "url-shortener", level: "mid", minutes: 45 });
  const { sheetPath: path } = await rounds.read({ id });
  await files.write({ path, text: shortenerSheet(), base: await files.read({ path }) });
  const events = [...asked("Why a cache?", "It is fast."), { kind: "done" }];
  await rounds.log({
    id,
    position: 1,
    events: events.map((it) => ({ ...it, at: 1 }) as SessionEvent),
  });
  await rounds.finish({ id });
  const file = (name: string) => join(dir, "mocks", id, name);
  writeFileSync(file("worksheet.md"), BLANK_ROUND);
  const history = JSON.parse(readFileSync(join(dir, ".kata/history.ndjson"), "utf8"));
  expect(history.points).toBeGreaterThan(60);
  return {
    file,
    history,
    report: () => rounds.report({ id }),
    text: () => readFileSync(file("report.md"), "utf8"),
    rate: () => rounds.rateAnswer({ id, question: "Why a cache?", made: [0] }),
    async resume() {
      const ctx = { ...createContext(process), cwd: dir };
      await ensureReport(ctx, await openSession(ctx, dir, { resume: file("") }));
    },
    mock: (...args: string[]) => runCli(dir, ["mock", ...args, join("mocks", id)]),
  };
}

test("an interview keeps its grade in the app, in the terminal, and after a rating", async () => {
  const { history, report, text, rate, resume, mock, file } = await passedInterview();
  const figure = `${history.points} of 100 points`;
  expect(history.kataVersion).toBe(packageVersion());
  expect((await report()).grade.design.figure?.count).toBe(history.points);
  await rate();
  expect(text()).toContain("Self-rated: 1 of 3 key points");
  expect(text()).toContain(figure);
  expect((await mock("--report")).stdout).toContain(figure);
  const rated = text();
  rmSync(file("report.md"));
  await resume();
  expect(text()).toBe(rated);
});

test("an interview without a stored grade shows its report and its recorded points, and a rating changes neither", async () => {
  const { history, report, text, rate, resume, mock, file } = await passedInterview();
  rmSync(file("grade.json"));
  const written = "# Interview\n\nAs it was written.\n";
  writeFileSync(file("report.md"), written);
  await rate();
  expect(text()).toBe(written);
  expect((await report()).written?.page).toContain("As it was written.");
  expect((await mock("--report")).stdout).toContain("As it was written.");
  const { debrief } = JSON.parse((await mock("--json", "--report")).stdout);
  expect(debrief.design.figure.count).toBe(history.points);
  expect(debrief.discussion[0].made).toEqual([0]);
  rmSync(file("report.md"));
  await resume();
  expect((await report()).grade.design.figure?.count).toBe(history.points);
});

test("a damaged grade is a warning, and the written report takes its place", async () => {
  const { history, mock, file } = await passedInterview();
  writeFileSync(file("grade.json"), '{"formatVersion":1,"grade":{}}');
  const { stdout, stderr } = await mock("--report");
  expect(stderr).toContain("grade.json");
  expect(stdout).toContain(`${history.points} of 100 points`);
});

test("an older interview that has ended, but is not in the history, is recorded with the points of its report", async () => {
  const { rounds, name: dir } = testWorkspace();
  const { id } = await rounds.start({ system: "url-shortener", level: "mid", minutes: 45 });
  const file = (name: string) => join(dir, "mocks", id, name);
  appendFileSync(file("session.jsonl"), '{"kind":"done","at":1}\n');
  writeFileSync(
    file("report.md"),
    "# Interview\n\n- **The drawn design: 90 of 100 points.** This is your final design. Your first design got 58.\n",
  );
  await rounds.finish({ id });
  const history = JSON.parse(readFileSync(join(dir, ".kata/history.ndjson"), "utf8"));
  expect(history).toMatchObject({ points: 90, firstPoints: 58 });
  expect(history).not.toHaveProperty("kataVersion");
});
