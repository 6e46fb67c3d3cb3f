import { expect, test } from "vitest";
import { loadSystem } from "../../../../designs/authoring/open/load-system.ts";
import { checkInterview } from "../../../../designs/authoring/verify/check-interview.ts";
import { PACKAGE_ROOT } from "../../../../files/package-root.ts";
import { atDeepDive, sheetWith } from "../../../../fixtures/played-round.ts";
import { SHORTENER, shortenerSheet } from "../../../../fixtures/round-sheets.ts";
import { advance, type Hearing } from "../../assisted/advance.ts";
import { newSession } from "../../../../fixtures/typed-session.ts";
import { stamp } from "../../interviewer/interviewer.ts";
import type { Level } from "../../session-event.ts";
import { isSessionEvent } from "../../session-log.ts";
import type { Session } from "../../session.ts";
import { viewSheet } from "../../sheet-view.ts";
import { whysAsked } from "../why/choose-why.ts";
import { deepDiveOf } from "./dive-topics.ts";

const SHEET = shortenerSheet();

/** The first three questions of the deep dive. */
function questionsOf({ events }: Session): string[] {
  return events
    .slice(events.findIndex(({ kind }) => kind === "deep-dive"))
    .flatMap((it) => (it.kind === "probe" ? it.probe.ask : it.kind === "follow-up" ? it.ask : []))
    .slice(0, 3);
}

async function dive(reply: string, level: Level = "senior"): Promise<Session> {
  const { session, say } = await atDeepDive(SHORTENER, SHEET, { level });
  for (const line of [reply, "pass", "pass"]) await say(line);
  return session;
}

test.each(["senior", "staff"] as const)(
  "a %s candidate is offered the hard parts",
  async (level) => {
    const { session } = await atDeepDive(SHORTENER, SHEET, { level });
    expect(session.open?.probe.options).toEqual(SHORTENER.deepDives!.map(({ title }) => title));
    expect(deepDiveOf(session)).toBeUndefined();
  },
);

test.each([
  ["a", "keys", /[Kk]eys/],
  ["3", "clicks", /click|301/i],
  ["kafka", "box.Kafka", /Kafka/],
  ["MySQL", "box.MySQL", /MySQL/],
])("%j starts the deep dive %s, whose questions are about it", async (reply, id, words) => {
  const session = await dive(reply);
  expect(deepDiveOf(session)).toMatchObject({ id, isChosen: true });
  expect(isSessionEvent(deepDiveOf(session))).toBe(true);
  expect(questionsOf(session).slice(0, 2)).toEqual(Array(2).fill(expect.stringMatching(words)));
});

test.each(["z", "Redis or MySQL", "the weather"])("%j chooses nothing", async (reply) => {
  const { session, say } = await atDeepDive(SHORTENER, SHEET);
  await say(reply);
  expect([session.open?.probe.topic, deepDiveOf(session)]).toEqual(["choice", undefined]);
});

test.each([
  ["pass", "senior"],
  ["pass", "mid"],
] as const)(
  "after %j at level %s, the interviewer chooses, and names the topic",
  async (reply, level) => {
    const { isChosen, title, text } = deepDiveOf(await dive(reply, level))!;
    expect([isChosen, text]).toEqual([false, `I would like to go deep on “${title}” first.`]);
  },
);

test("an assistant's round offers the same choice, and hands over two why questions", () => {
  const session = newSession({}, SHORTENER);
  const next = (hearing: Hearing = {}): void => {
    for (const event of advance(session, viewSheet(SHEET), hearing)) session.apply(stamp(event, 0));
  };
  const answer = (): void =>
    session.apply({ at: 0, kind: "turn", speaker: "candidate", text: "Well." });
  next();
  next({ deepDive: "c" });
  expect(session.open?.probe.topic).toBe("choice");
  answer();
  next({ deepDive: "c" });
  expect(deepDiveOf(session)).toMatchObject({ id: "clicks", isChosen: true });
  for (const _ of [1, 2]) {
    answer();
    next();
  }
  expect(questionsOf(session)).toEqual(Array(3).fill(expect.stringMatching(/click|301/i)));
  expect(whysAsked(session)).toHaveLength(2);
});

test("a system that names no deep dives offers its main requests", async () => {
  const { deepDives: _, ...system } = loadSystem(PACKAGE_ROOT, "uber");
  const { session, say } = await atDeepDive(system, sheetWith(system, "answer.md"));
  expect(session.open?.probe.options).toEqual([
    "Report a position",
    "Book a ride",
    "Accept a ride",
    "End a trip",
  ]);
  await say("a");
  expect(session.open?.probe.ask).toContain("`positions`");
});

test("verifying a definition finds a deep dive about something that does not exist", () => {
  const deepDives = [{ id: "keys", title: "Keys", about: ["decision.keySource", "cache.urls"] }];
  expect(checkInterview({ ...SHORTENER, deepDives }).map(({ message }) => message)).toEqual([
    'deepDives.keys.about: there is no subject "cache.urls".',
  ]);
});
