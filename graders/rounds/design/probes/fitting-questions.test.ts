import { expect, test } from "vitest";
import { atDeepDive, hurriedRound } from "../../../fixtures/played-round.ts";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";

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
