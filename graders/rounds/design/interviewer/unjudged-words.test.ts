import { expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { newSession, type } from "../../../fixtures/typed-session.ts";

async function repliesTo(...typed: string[]): Promise<string[]> {
  const session = newSession({ level: "mid" }, SHORTENER);
  const lines = typed.map((text) => [0, text] as const);
  const events = await type(session, lines, { sheet: shortenerSheet() });
  return events.flatMap((it) => (it.kind === "remark" ? it.text : []));
}

test("an explanation is kept without a word of approval", async () => {
  const claim = "Redis Pub/Sub keeps the messages until the phone comes back";
  expect(await repliesTo("next", "next", "next", "next", "ready", claim)).toEqual([
    "I keep that for your report. Anything to add?",
  ]);
});

test("an answer that was spoken aloud is referred to the report", async () => {
  expect(await repliesTo("next", "next", "ask", "ready")).toEqual([
    "I cannot hear you. Your report lists what a good answer covers.",
  ]);
});
