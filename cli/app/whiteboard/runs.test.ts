// @vitest-environment happy-dom
import { fireEvent, screen, within } from "@testing-library/react";
import { expect, test } from "vitest";
import {
  HOLD,
  SEAT,
  type TicketDesign,
  ticketSheet,
} from "../../../graders/fixtures/ticket-design.ts";
import { click, fill } from "./fixtures/render-board.tsx";
import { textsOf } from "./fixtures/render-evidence.tsx";
import { openChallenge, renderReview, textOf, typeStep } from "./fixtures/render-review.tsx";

const SAME_SEAT = "Two fans want the same seat";
const INVERTED = HOLD.replace("< now()", "> now()");
const KEY_PER_FAN = {
  boxes: "| Redis | cache |",
  reserve: `API->>DB: SELECT status FROM seats WHERE ${SEAT}, and stop if status = 'sold'
API->>Redis: SET hold:{seatId}:{userId} 1 NX EX 600`,
};

function openTest(design: TicketDesign, title = SAME_SEAT): () => string {
  const text = renderReview("ticket-booking", ticketSheet(design));
  if (!openChallenge()[0].startsWith(title)) click(new RegExp(`^${title}`));
  return text;
}

/** The cells of the run's rows, without the actor and the statement. */
function outcomes(): string[][] {
  const rows = within(screen.getByRole("table")).getAllByRole("row").slice(2);
  return rows.map((row) => [...row.children].slice(-4).map((it) => it.textContent.trim()));
}

test("a failed test shows its run and no fix, and after a fix the same order is blocked", () => {
  openTest({ reserve: INVERTED });
  expect(textsOf(".test-outcome > *")).toEqual([
    "Expected",
    "One fan gets it",
    "Got",
    "Both get it",
  ]);
  expect(textOf(".evidence header")).toMatch(
    /Ben overwrote Ana’s write.*2 of 2 interleavings fail/,
  );
  expect(outcomes()).toEqual([
    ["free", "NULL", "NULL", ""],
    ["held", "ana", "12:10:00", expect.stringMatching(/^1 row changed +Ana is told “Seat held”$/)],
    ["held", "ben", "12:10:01", expect.stringMatching(/^1 row changed +Ben is told “Seat held”$/)],
    ["held", "ana", "12:10:00", "Ben is told “Seat taken”"],
  ]);
  const deciding = ["held_until > now() 12:10:00 > 12:00:01 true · This decided it"];
  expect(textsOf("[data-deciding]")).toEqual(deciding);
  expect(textOf(".column-frame")).not.toMatch(/< now|conditional write/i);

  click("Next failure");
  expect(textOf(".evidence header")).toContain("Ana overwrote Ben’s write");
  click("Edit the statement");
  expect(textsOf(".challenge-card [data-deciding]")).toEqual(deciding);
  typeStep(HOLD.replace("API->>DB: ", ""));
  expect(textOf(".evidence header")).toMatch(/The same order now passes.*Scenario 1 of 3/);
  expect(outcomes().at(-1)).toEqual([
    "held",
    "ben",
    "12:10:00",
    expect.stringMatching(
      /^0 rows changed By default, the request stops.*Ana is told “Seat taken”$/,
    ),
  ]);
});

test("an open test asks for everything at once, and the starting value stays editable", () => {
  const text = openTest({ setup: "", reserve: INVERTED.replace(":seatId", ":chair") });
  expect(textsOf(".open-point h4")).toHaveLength(2);
  expect(textOf(".challenge-card")).not.toContain("Problem 1 of");
  click(/^:seatId /, /^'free'/);
  expect(text()).toContain("let :chair = :seatId");
  expect(openChallenge()).toEqual([SAME_SEAT, "Failed"]);

  click("Starting value of status: free", "Other…");
  fill(/^Value of status/, "open");
  fireEvent.submit(screen.getByLabelText("Value of status"));
  expect(text().match(/^start:.*/gm)).toEqual(["start: seats(status = 'open')"]);
  expect(textOf(".test-outcome")).toContain("Nobody gets it");
});

test("a step that only names its technique opens in the editor", () => {
  openTest({ reserve: "API->>DB: write seats only if a condition holds" });
  click("State the condition");
  expect(screen.getByLabelText("Step")).toHaveProperty(
    "value",
    "write seats only if a condition holds",
  );
});

test("with many stored values, a step lists only the rows that it changed", () => {
  openTest(KEY_PER_FAN);
  expect(textsOf(".run-table [data-tone=bad] dt")).toEqual(["hold:14C:ben"]);
  expect(textOf(".run-expected .run-stored")).toBe("hold:14C:bendoes not exist");
});

test("if no change to the user's steps passes the test, help shows our statements", () => {
  const sweep = "Sweeper->>DB: UPDATE seats SET status = 'free' WHERE held_until < now()";
  openTest(
    { boxes: "| Sweeper | worker |", jobs: [`loop every 1m\n${sweep}\nend`] },
    "A hold runs out",
  );
  expect(textOf(".evidence header")).toContain("Sweeper overwrote Ana’s write");
  click("I don’t know");
  expect(textOf(".challenge-help pre")).toContain("< now()");
  expect(screen.queryByText("Make this change")).toBeNull();
});
