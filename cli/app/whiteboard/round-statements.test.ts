// @vitest-environment happy-dom
import { fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import {
  RIGHT_HOLD,
  UNSTATED_HOLD,
  WRONG_HOLD,
} from "../../../graders/fixtures/ticket-interview.ts";
import { scoreRound } from "../../../graders/rounds/index.ts";
import { click } from "./fixtures/render-board.tsx";
import { openChallenge, textOf, typeStep } from "./fixtures/render-review.tsx";
import { renderRound } from "./fixtures/render-round.tsx";
import type { LiveRound } from "./interview/live-round.ts";

/** Opens the editor at the step that holds a seat, once the interviewer has asked for its statement. */
async function stating(sheet: string): Promise<LiveRound> {
  const live = renderRound("ticket-booking", sheet);
  const { session } = live;
  while (live.posedEntry === undefined) {
    const { length } = session.events;
    live.send({ kind: session.isTesting ? "ready" : "next" });
    await expect.poll(() => session.events.length).toBeGreaterThan(length);
  }
  click(await screen.findByRole("button", { name: "State the condition" }));
  return live;
}

async function firstState(live: LiveRound): Promise<string | undefined> {
  const { session } = live;
  live.send({ kind: "done" });
  await expect.poll(() => session.snapshots.has("final")).toBe(true);
  return scoreRound(session, session.snapshots.get("final")!).first?.design.challenges[0]?.state;
}

test("the clock stops until a starting row is picked, and says so", async () => {
  const live = await stating(UNSTATED_HOLD);
  typeStep(RIGHT_HOLD);
  await expect.poll(() => textOf("[role=timer]")).toContain("stopped");
  expect(live.elapsedMs).toBe(live.session.at);
  click(/^'free'/);
  await expect.poll(() => textOf("[role=timer]")).not.toContain("stopped");
  expect(await firstState(live)).toBe("passed");
});

test("only the statement that is run counts, not an edit on the way to it", async () => {
  const live = await stating(
    UNSTATED_HOLD.replace("policy:", "start: seats(status = 'free')\n\n$&"),
  );
  const field = screen.getByLabelText("Step");
  fireEvent.change(field, { target: { value: WRONG_HOLD } });
  fireEvent.keyDown(field, { key: "Enter" });
  await new Promise((resolve) => setTimeout(resolve));
  typeStep(RIGHT_HOLD);
  expect(openChallenge()[1]).toBe("Passed");
  expect(await firstState(live)).toBe("passed");
});
