import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../fixtures/round-sheets.ts";
import { type Line, newSession, type } from "../../fixtures/typed-session.ts";
import { gradeSheet } from "./grade-round.ts";
import { floorOf } from "./interviewer/floor.ts";
import { isSettled } from "./probes/weak-points.ts";
import { discussionOf } from "./report/discussion.ts";
import { roundReport } from "./report/round-report.ts";
import { appendSessionEvent, readSessionLog } from "./session-log.ts";
import { Session } from "./session.ts";
import { viewSheet } from "./sheet-view.ts";
import { speechFor } from "./interviewer/speech-for.ts";

const SOUND = shortenerSheet();
const SILENT = SOUND.replace(", mode=insert", "");

/** An interview whose design is ready. `say` returns the interviewer's reply. */
async function begin(sheet: string) {
  const session = newSession({ level: "mid" }, SHORTENER);
  const say = async (...texts: string[]): Promise<string> =>
    (
      await type(
        session,
        texts.map((text): Line => [0, text]),
        { sheet },
      )
    )
      .flatMap((event) => speechFor(session, event))
      .flatMap(({ tone, text }) => (tone === "spoken" ? text : []))
      .join("\n");
  await say("next", "next", "next", "next");
  return { session, say, question: await say("ready") };
}

function resumed({ events }: Session): Session {
  const file = join(mkdtempSync(join(tmpdir(), "round-")), "session.jsonl");
  for (const event of events) appendSessionEvent(file, event);
  const [started, ...rest] = readSessionLog(file);
  const session = new Session(SHORTENER, started);
  for (const event of rest) session.apply(event);
  return session;
}

describe("the core requests", () => {
  const session = newSession({}, SHORTENER);
  const withStats = (steps: string): string =>
    SOUND.replace(/Client->>Web: stats\n.*/, steps).replace(/Client->>Web: remove\n.*/, "");

  test.each([
    ["alone", ""],
    ["beside a half-drawn sketch", "Client->>Web: stats\nWeb->>MySQL: look up the numbers somehow"],
    ["beside an unfinished block", "Client->>Web: stats\nopt if it is theirs\nWeb->>"],
  ])("pass a round %s, but an ordinary sheet only if nothing else is begun", (_, steps) => {
    const sheet = withStats(steps);
    expect(gradeSheet(session, sheet)).toMatchObject({
      reached: true,
      design: { missedGates: [], questions: [], problems: [] },
    });
    const ordinary = gradeSheet(session, sheet.replace("estimates: 3\n", ""));
    expect([ordinary.reached, ordinary.emptyParts]).toEqual([steps === "", []]);
  });

  test("pass a round beside a sketch with a box of its own", () => {
    const sheet = withStats("Client->>Web: stats\nWeb->>Analytics DB: sum it up");
    expect(gradeSheet(session, sheet).reached).toBe(true);
  });

  test("are all needed", () => {
    const { reached, design } = gradeSheet(
      session,
      SOUND.replace(/Client->>Web: shorten.*\n.*/, ""),
    );
    expect(reached).toBe(false);
    expect(design?.missedGates).toContain("request.shorten");
  });
});

test("passing leads to the end of a round, with no discussion question answered", async () => {
  const { session, say } = await begin(SOUND);
  for (let turn = 0; turn < 60 && !session.isDone; turn++)
    await say(floorOf(session, viewSheet(SOUND)).canPass ? "pass" : "ready");
  expect(session.isDone).toBe(true);
  expect(new Set(discussionOf(session).map((it) => it.isAnswered))).toEqual(new Set([false]));
});

test("the planned times add up to the round, even if saved time was passed on", async () => {
  const { session } = await begin(SOUND);
  const [table] = roundReport(session, []).find(({ title }) => title === "Time")!.blocks;
  const rows = typeof table === "object" && "rows" in table ? table.rows.slice(0, -1) : [];
  expect(rows.reduce((sum, row) => sum + Number.parseInt(row[1]!), 0)).toBe(45);
});

test("a question that version 0.4.0 left open is asked again", async () => {
  const { session, say } = await begin(SILENT);
  const { entry: _, ...probe } = session.open!.probe;
  const key =
    "request.shorten?Web → MySQL, `write links`: What does the write itself do if that ID is taken? 2";
  session.probed.delete(probe.key);
  session.apply({ kind: "probe", at: session.at, probe: { ...probe, key, topic: "silence" } });
  expect(await say("time")).not.toContain("Thank you");
  expect(session.open?.probe.key).toBe(probe.key);
});

test("a question about the API that version 0.5.0 left open is still open", async () => {
  const { session } = await begin(SOUND);
  const sheet = SOUND.replace(/^GET \/.*/m, "GET /{key}");
  const report = gradeSheet(session, sheet);
  const key =
    'api.getUrl?["ask-operation-status",{"label":"Follow a short URL","operation":"GET /{key}"}] 6';
  session.apply({ kind: "probe", at: session.at, probe: { ...session.open!.probe, key } });
  const stored = resumed(session).open!.probe.key;
  expect(isSettled(report, stored)).toBe(false);
  expect(isSettled(gradeSheet(session, SOUND), stored)).toBe(true);
});
