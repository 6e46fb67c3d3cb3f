// @vitest-environment happy-dom
import { screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { judgeDesign } from "../../../../graders/designs/judge/verdict/judge-design.ts";
import { parseWorksheet } from "../../../../graders/designs/index.ts";
import { system, TicketPicks } from "../../../../graders/editor/build/fixtures/ticket-picks.ts";
import { defaultSubject } from "../../../../graders/fixtures/default-subject.ts";
import { enter, line } from "../fixtures/open-editor.ts";
import { click, fill, renderBoard } from "../fixtures/render-board.tsx";

const ROW = "eventID = :eventId and seatID = :seatId";
const COLUMNS = "eventID pk, seatID pk, status ('free'|'held'), holderID, heldUntil";

function openStep(data: string, box: string, columns: string | undefined): () => string {
  const { text } = new TicketPicks({ DB: "sql", Redis: "cache" })
    .table("DB", "seats", columns)
    .table("Redis", "holds")
    .open("reserve")
    .step("write", data, box);
  const saved = renderBoard("ticket-booking", "candidate", () => text);
  click("Trace", /Hold seats/);
  click(
    screen
      .getByRole("list", { name: "Steps" })
      .querySelector("li:last-child button") as HTMLElement,
  );
  return saved;
}

test("thirteen clicks state a conditional hold", () => {
  openStep("seats", "DB", COLUMNS);
  click(new RegExp(ROW), "Set a column", "'held'", /^:userId/, /^now\(\) \+ :holdTime/);
  click("Add a condition", "'free'", /or …$/, "'held'", /and …$/, "heldUntil", "<", "now()");
  const start = `update seats set status = 'held', holderID = :userId, heldUntil = now() + :holdTime where ${ROW}`;
  expect(line()).toBe(`${start} and (status = 'free' or (status = 'held' and heldUntil < now()))`);

  click("<=", "where: status = 'held'", "Remove “status = 'held'”");
  expect(line()).toBe(`${start} and (status = 'free' or heldUntil <= now())`);

  click("or");
  expect(line()).toBe(`${start} and status = 'free' and heldUntil <= now()`);
  click(screen.getAllByTitle("Switch to “or”").at(-1) as HTMLElement);
  expect(line()).toBe(`${start} and (status = 'free' or heldUntil <= now())`);
});

test("a guard leads to its comparison, and a typed colon offers the inputs", () => {
  openStep("seats", "DB", COLUMNS);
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
  openStep("holds", "Redis", COLUMNS);
  click("Command", /^SET /, /^\{userId\}/, "Only if", /^NX/, "Expires after", /^\{holdTime\}/);
  expect(line()).toBe("SET holds:{eventId}:{seatId} {userId} NX EX {holdTime}");
});

test("a table without columns gets them, and its key, from the slots", () => {
  const saved = openStep("seats", "DB", undefined);
  click("Set a column");
  enter("New column", "the status");
  expect(screen.getByRole("alert").textContent).toContain("one name");
  enter("New column", "status");
  enter("Column and value", "held");
  enter("New column", "holder");
  click(/^:userId/, /eventId = :eventId and seatId = :seatId/, "Add a condition", "status");
  enter("Column and value", "free");
  expect(line()).toBe(
    "update seats set status = 'held', holder = :userId where eventId = :eventId and seatId = :seatId and status = 'free'",
  );
  expect(saved()).toContain("seats(status, holder, eventId, seatId, primary key(eventId, seatId))");

  const { checks } = judgeDesign(defaultSubject(system, system.design), parseWorksheet(saved()), {
    skipsIncidents: true,
  });
  const faults = checks.find(({ id }) => id === "run.sameSeat")?.faults;
  expect(faults?.map(({ rule }) => rule)).toEqual(["ask-start-value"]);
});
