import { expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { type Line, newSession, type } from "../../../fixtures/typed-session.ts";
import type { Level } from "../session-event.ts";
import { viewSheet } from "../sheet-view.ts";
import { offeredOptions } from "./hear-pick.ts";
import { speechFor } from "./speech-for.ts";

const ONE_COPY = shortenerSheet({ copies: "1" });
const TO_DEEP_DIVE = ["next", "next", "next", "next", "ready"];

async function hold(typed: readonly (string | Line)[], sheet = ONE_COPY, level: Level = "senior") {
  const session = newSession({ level }, SHORTENER);
  const lines = [...TO_DEEP_DIVE, ...typed].map((it): Line =>
    typeof it === "string" ? [0, it] : it,
  );
  const events = await type(session, lines, { sheet });
  return {
    session,
    events,
    picks: events.filter(({ kind }) => kind === "weakest"),
    topics: events
      .flatMap((it) => (it.kind === "probe" ? it.probe.topic : []))
      .filter((topic) => topic !== "estimate"),
  };
}

test("from senior level on, the deep dive begins with the candidate's pick", async () => {
  const { session, topics } = await hold([]);
  expect(topics).toEqual(["weakest"]);
  expect(offeredOptions(session, viewSheet(ONE_COPY))).toEqual([
    "Web",
    "Redis",
    "MySQL",
    "Kafka",
    "Counter",
  ]);
  expect((await hold([], ONE_COPY, "mid")).topics).not.toContain("weakest");
});

test.each<[readonly (string | Line)[]]>([
  [["3", "ready"]],
  [["mysql", "it has one copy"]],
  [["it has one copy", "3", "pass"]],
  [["Redis", "1", "MySQL", "ready"]],
  [["3 because it has one copy"]],
  [["MySQL, because it has one copy"]],
  [["MySQL, it has one copy"]],
  [["Web, Redis and Kafka are fine, so it is MySQL", "3", "ready"]],
  [["2 copies would be safer", "3", "ready"]],
  [["3", "/done"]],
  [["3", "twist"]],
  [["3", [4.1, "time"]]],
])("%j picks the box", async (typed) => {
  expect((await hold(typed)).picks).toEqual([
    { at: expect.any(Number), kind: "weakest", box: "MySQL" },
  ]);
});

test("a second number picks one of the box's steps", async () => {
  expect((await hold(["3", "1", "ready"])).picks).toMatchObject([
    { box: "MySQL", step: { request: "shorten", from: "Web" } },
  ]);
});

test("a right pick and a wrong one get the same reply", async () => {
  const replyTo = async (box: string): Promise<string> => {
    const { session, events } = await hold([box, "ready"]);
    const speech = events.flatMap((event) => speechFor(session, event));
    return speech.map(({ text }) => text.replace(`You pick ${box}`, "")).join("\n");
  };
  expect(await replyTo("MySQL")).toBe(await replyTo("Kafka"));
});

test("a failure that a change uncovers in an open question waits for the pick", async () => {
  const traced = ONE_COPY.replace("Web->>MySQL: write links [", "Client->>MySQL: write links [");
  const untraced = traced.replace(/Client->>Web: redirect[^`]*/, "");
  const { session, topics } = await hold([[0, { sheet: traced }], "pass", "time"], untraced);
  expect(topics).toEqual(["silence", "weakest", "weakness"]);
  expect(session.open?.probe.entry).toBe("basic.requests");
});

test("so does a failure that a typed step uncovers", async () => {
  const untraced = ONE_COPY.replace(
    "Web->>MySQL: write links [",
    "Client->>MySQL: write links [",
  ).replace(/(?<=Client->>Web: redirect\n)[^`]*/, "");
  const { events } = await hold(
    ["redirect: Web -> MySQL: read links", "redirect: Web -> MySQL: write clicks"],
    untraced,
  );
  const said = events.filter(({ kind }) => kind !== "snapshot");
  expect(said.slice(-2)).toMatchObject([{ kind: "placed" }, { probe: { topic: "weakest" } }]);
});

test.each(["ready", "pass", "done", "ask", "Redis: 3 replicas"])(
  "%s goes on to the first challenge without a pick",
  async (line) => {
    const { session, picks } = await hold([line]);
    expect(picks).toEqual([]);
    expect(session.open?.probe.ask).toMatch(/^Challenge 1 of/);
  },
);
