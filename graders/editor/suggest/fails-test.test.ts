import { expect, test } from "vitest";
import { defaultSubject } from "../../fixtures/default-subject.ts";
import { system, TicketPicks } from "../build/fixtures/ticket-picks.ts";
import { failsTest } from "./fails-test.ts";

test("only a failed run of the named test rules a change out", () => {
  const fails = (condition: string, check: string): boolean => {
    const { text } = new TicketPicks({ DB: "sql" })
      .table("DB", "seats", "eventID pk, seatID pk, status default 'free'")
      .open("reserve")
      .step("update", "seats", "DB")
      .row()
      .pick("set", "status = held")
      .pick("where", condition);
    return failsTest(defaultSubject(system), text, check);
  };
  expect(fails("status != sold", "run.sameSeat")).toBe(true);
  expect(fails("status = free", "run.sameSeat")).toBe(false);
  expect(fails("status != sold", "peak")).toBe(false);
});
