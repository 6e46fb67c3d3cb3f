import { expect, test } from "vitest";
import { withEdits } from "../../designs/design/open-question.ts";
import { SHORTENER, shortenerSheet } from "../../fixtures/round-sheets.ts";
import { type Line, newSession, type } from "../../fixtures/typed-session.ts";
import { completeSheet, gradeNow } from "./grade-round.ts";

const SOUND = shortenerSheet();
const DIRECT = SOUND.replace(" [spread=dns]", "");

test.each([
  ["in two requests", DIRECT.replace(/Web: (?:shorten|redirect)/g, "Web: call")],
  ["twice in a request", DIRECT.replace("Client->>Web: shorten", "Client->>Web: open\n$&")],
])("a spoken load balancer goes into a call that is made %s", async (_, sheet) => {
  const { spoken, clicked, again } = await answer(sheet, "balancer");
  expect(spoken).toBe(clicked);
  expect(again).toBe(clicked);
});

test("a spoken answer removes an unused box, and no other", async () => {
  const sheet = SOUND.replace("| Redis | cache", "| Spare | service | 3 | | | |\n$&");
  const { spoken, clicked, again } = await answer(sheet, "remove");
  expect(clicked).not.toContain("Spare");
  expect(spoken).toBe(clicked);
  expect(again).toBe(clicked);
});

/** The sheet after its first question is answered aloud, and after the same answer on the board. */
async function answer(sheet: string, wanted: string) {
  const session = newSession({ level: "mid" }, SHORTENER);
  const { choices } = gradeNow(session, sheet).design!.questions[0]!;
  const at = choices.findIndex((it) => it.answer.toLowerCase().includes(wanted));
  const said = ["next", "next", "next", "next", "ready", "abcdefgh"[at]!];
  await type(
    session,
    said.map((text): Line => [0, text]),
    { sheet },
  );
  const spoken = completeSheet(session, sheet);
  return {
    spoken,
    clicked: withEdits(sheet, choices[at]!.edits),
    again: completeSheet(session, spoken),
  };
}
