import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { TICKETS } from "../../graders/fixtures/ticket-design.ts";
import { RIGHT_HOLD, UNSTATED_HOLD, WRONG_HOLD } from "../../graders/fixtures/ticket-interview.ts";
import { readSessionLog, resumeSession, scoreRound } from "../../graders/rounds/index.ts";
import { Assistant } from "../dev/e2e/assistant.ts";

const MINUTE_MS = 60_000;

/** An interview in which kata has just asked for the statement that holds a seat. */
async function asked() {
  const clock = { nowMs: 0 };
  const assistant = await Assistant.inProcess(() => clock.nowMs);
  await assistant.call("start_round", { system: "ticket-booking", level: "mid" });
  const file = assistant.roundFile("worksheet.md");
  writeFileSync(file, UNSTATED_HOLD);
  const question = await assistant.call("next_question");
  const session = () =>
    resumeSession(TICKETS.system, readSessionLog(assistant.roundFile("session.jsonl")));
  const answer = async (line: string) => {
    await assistant.hear(`I would write ${line}`);
    await assistant.draw({ changes: [{ line, quote: `I would write ${line}` }] });
    return await assistant.call("next_question");
  };
  const first = () => scoreRound(session(), readFileSync(file, "utf8")).first;
  return { assistant, clock, question, session, answer, first };
}

test("an assistant asks for the statement, and then for its starting row with the clock stopped", async () => {
  const { assistant, clock, question, session, answer, first } = await asked();
  expect(question).toMatch(/deep dive.*Write its statement.*`:seatId`/);
  clock.nowMs += MINUTE_MS;
  expect(await answer(RIGHT_HOLD)).toMatch(/What is `status`.*Clock: 01:00 of 45:00, stopped/s);
  clock.nowMs += 5 * MINUTE_MS;
  await assistant.call("take_hint");
  expect(await answer("'free'")).toMatch(/passes this challenge.*Clock: 01:00 of 45:00\. /s);
  expect(session().hints).toBe(0);
  expect(first()?.reached).toBe(true);
});

test("the fix of a wrong first statement does not count toward the first design", async () => {
  const { answer, first } = await asked();
  await answer(WRONG_HOLD);
  expect(await answer("'free'")).toContain("Both get it");
  expect(await answer(`3: ${RIGHT_HOLD}`)).toContain("passes this challenge");
  expect(first()?.design.challenges[0]?.state).toBe("failed");
});

test("a question that the assistant never passed on costs nothing", async () => {
  const { assistant, first } = await asked();
  await assistant.finish();
  expect(first()?.reached).toBe(true);
  expect(readFileSync(assistant.roundFile("report.md"), "utf8")).toMatch(
    /Not tested.*Two fans want the same seat|Two fans want the same seat.*Not tested/,
  );
});
