import { expect, test } from "vitest";
import { atDeepDive, hurriedRound } from "../../../fixtures/played-round.ts";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import { viewSheet } from "../sheet-view.ts";
import { pushbackOn } from "./pushback.ts";

const SHEET = shortenerSheet();
const PLAIN = SHEET.replace(/Web->>Redis: read[^]*?end\n/, "Web->>MySQL: read links\n").replace(
  /\| Redis .*\n/,
  "",
);

async function followUpsFor(sheet: string): Promise<(string | undefined)[]> {
  const { events } = await hurriedRound(SHORTENER, sheet, { level: "staff" });
  return events.flatMap((it) => (it.kind === "follow-up" ? it.id : []));
}

test("a follow-up is asked only if the sheet has what it takes for granted", async () => {
  const hashed = await followUpsFor(SHEET.replace("short-random", "short-hash"));
  const counted = await followUpsFor(PLAIN.replace("short-random", "counter"));
  for (const id of ["hash-collisions", "cold-cache", "eviction"])
    expect([id, hashed.includes(id), counted.includes(id)]).toEqual([id, true, false]);
  expect([hashed.includes("no-new-ranges"), counted.includes("no-new-ranges")]).toEqual([
    false,
    true,
  ]);
});

test.each([
  ["I put a cache in front.", SHEET, "The data behind Redis changes."],
  ["Clicks go through the queue.", SHEET, "A consumer of Kafka dies"],
  ["One database is enough.", shortenerSheet({ copies: "1" }), "MySQL has no second replica"],
  ["Kafka gives me exactly once.", SHEET, 'You said "exactly once".'],
  ["One database is enough.", SHEET, undefined],
  ["I put a cache in front.", PLAIN, undefined],
  ["There is no cache for the counts.", SHEET, undefined],
  ["I would not use a queue for that.", SHEET, undefined],
  ["We can't get exactly once.", SHEET, undefined],
  ["I just add a column.", SHEET, undefined],
])("the pushback on %j fits the sheet (%#)", (note, sheet, opening) => {
  const event = pushbackOn(newSession({}, SHORTENER), note, viewSheet(sheet));
  expect(event?.kind === "follow-up" ? event.ask.slice(0, opening?.length) : undefined).toBe(
    opening,
  );
});

test("a question at a step names its request, and its worked answer is about that step", async () => {
  const { session } = await atDeepDive(SHORTENER, SHEET.replace(", mode=insert", ""));
  expect(session.open?.probe).toMatchObject({
    ask: expect.stringMatching(/^Take “Shorten a URL”\. Web → MySQL/),
    worked: expect.stringContaining("the write must fail instead of replacing it"),
  });
});

test("the worked answer to a missing request tells it in sentences", async () => {
  const { session } = await atDeepDive(
    SHORTENER,
    SHEET.replace(/Client->>Web: redirect[^]*?(?=```)/, ""),
  );
  expect(session.open?.probe.worked).toMatch(
    /^For “Follow a link”, I read `links` from an in-memory store, and on a miss I read `links` from a key-value store\. That is all that the caller waits for\./,
  );
});
