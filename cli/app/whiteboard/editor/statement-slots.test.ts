// @vitest-environment happy-dom
import { screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { TicketPicks } from "../../../../graders/editor/build/fixtures/ticket-picks.ts";
import { enter, line } from "../fixtures/open-editor.ts";
import { click, fill, renderBoard } from "../fixtures/render-board.tsx";

const ROW = "eventID = :eventId and seatID = :seatId";

function openStep(data: string, box: string): void {
  const { text } = new TicketPicks({ DB: "sql", Redis: "cache" })
    .table("DB", "seats", "eventID pk, seatID pk, status ('free'|'held'), holderID, heldUntil")
    .table("Redis", "holds")
    .open("reserve")
    .step("write", data, box);
  renderBoard("ticket-booking", "candidate", () => text);
  click("Trace", /Hold seats/);
  click(
    screen
      .getByRole("list", { name: "Steps" })
      .querySelector("li:last-child button") as HTMLElement,
  );
}

test("thirteen clicks state a conditional hold", () => {
  openStep("seats", "DB");
  click(new RegExp(ROW), "Set a column", "'held'", /^:userId/, /^now\(\) \+ :holdTime/);
  click("Add a condition", "'free'", /or …$/, "'held'", /and …$/, "heldUntil", "<", "now()");
  const start = `update seats set status = 'held', holderID = :userId, heldUntil = now() + :holdTime where ${ROW}`;
  expect(line()).toBe(`${start} and (status = 'free' or (status = 'held' and heldUntil < now()))`);

  click("<=", "where: status = 'held'", "Remove “status = 'held'”");
  expect(line()).toBe(`${start} and (status = 'free' or heldUntil <= now())`);
});

test("a guard leads to its comparison, and a typed colon offers the inputs", () => {
  openStep("seats", "DB");
  click(/Two writes at once$/);
  expect(screen.queryByText(/is unchanged/)).toBeNull();
  click(/^only if … State/);
  enter("Column and value", "open");
  expect(line()).toBe("update seats where status = 'open'");
  click("Close");
  fill("Step", `${line()} and holderID = :us`);
  click(/^:userId the fan$/);
  expect(line()).toBe("update seats where status = 'open' and holderID = :userId");
});

test("clicks state a hold in Redis", () => {
  openStep("holds", "Redis");
  click("Command", /^SET /, /^\{userId\}/, "Only if", /^NX/, "Expires after", /^\{holdTime\}/);
  expect(line()).toBe("SET holds:{eventId}:{seatId} {userId} NX EX {holdTime}");
});
