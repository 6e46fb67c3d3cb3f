import { expect, test } from "vitest";
import { calculateSheet } from "../../designs/judge/verdict/calculate-sheet.ts";
import { challengeRunsOf } from "../../designs/judge/challenges/scenario-checks.ts";
import { readSheet } from "../../designs/syntax/board/read-board.ts";
import { defaultSubject } from "../../fixtures/default-subject.ts";
import * as build from "../index.ts";
import { system, TicketPicks } from "./fixtures/ticket-picks.ts";

const SEATS = "eventID pk, seatID pk, status default 'free', holderID, heldUntil";
const HOLD = ["status = held", "holderID = :userId", "heldUntil = now() + :holdTime"];

/** The state of the challenges "sameSeat" and "holdEnds", or else their open points. */
function resultsOf({ text }: TicketPicks): unknown[] {
  const { blueprint } = calculateSheet(defaultSubject(system), readSheet(text).worksheet);
  return challengeRunsOf(blueprint).map(({ result }) =>
    result.state === "open" ? result.points : result.state,
  );
}

function withSeats(product: string): TicketPicks {
  const picks = new TicketPicks({ DB: "sql", Redis: "cache", Sweeper: "worker" });
  picks.text = build.setBoxCell(picks.text, "DB", "kind", product);
  return picks.table("DB", "seats", SEATS).open("reserve");
}

function sell(picks: TicketPicks, ...condition: string[]): TicketPicks {
  picks.provider("authorize").step("update", "seats", "DB").row().pick("set", "status = sold");
  return picks.pick("where", ...condition).provider("capture");
}

test.each([
  ["Postgres", "<", ["passed", "passed"]],
  ["Postgres", ">", ["failed", "failed"]],
  ["DynamoDB", "<", ["passed", "passed"]],
])("a conditional hold in %s with heldUntil %s now() runs", (product, operator, expected) => {
  const picks = withSeats(product).step("write", "seats", "DB").row();
  picks.pick("set", ...HOLD);
  picks.pick("where", "status = 'free'", "or status = 'held'", `and heldUntil ${operator} now()`);
  sell(picks.open("buy"), "status = 'held'", "holderID = :userId", "heldUntil > now()");
  expect(resultsOf(picks)).toEqual(expected);
});

test.each([
  [true, "passed"],
  [false, "failed"],
])("a read and an update in a transaction, with a lock: %s", (isLocked, expected) => {
  const picks = withSeats("Postgres").step("read", "seats", "DB").row();
  picks.pick("check", "status != 'free'");
  if (isLocked) picks.clause("guard", "lock");
  picks.step("update", "seats", "DB").row();
  picks.pick("set", ...HOLD).do(build.joinPrevious);
  expect(resultsOf(picks)[0]).toBe(expected);
});

test.each([
  [true, "passed"],
  [false, "failed"],
])("holds end only with a sweeper: %s", (hasSweeper, expected) => {
  const picks = withSeats("Postgres").step("update", "seats", "DB").row();
  picks.pick("set", ...HOLD).pick("where", "status = 'free'");
  sell(picks.open("buy"), "status = 'held'", "holderID = :userId", "heldUntil > now()");
  if (hasSweeper) {
    picks.job().step("update", "seats", "DB", "Sweeper").clause("every", "10s");
    picks.pick("set", "status = 'free'").pick("where", "status = 'held'", "heldUntil < now()");
  }
  expect(resultsOf(picks)).toEqual(["passed", expected]);
});

test.each([
  [["NX"], ["passed", "passed"]],
  [[], ["failed", "failed"]],
])("a hold in Redis with the options %j runs", (options, expected) => {
  const picks = withSeats("Postgres").table("Redis", "holds");
  picks.step("write", "holds", "Redis").command("SET", "{userId}", ...options, "EX", "{holdTime}");
  picks.step("read", "seats", "DB").row().pick("check", "status = sold");
  picks.open("buy").step("read", "holds", "Redis").command("GET");
  sell(picks.pick("check", "result = :userId"), "status = 'free'");
  expect(resultsOf(picks)).toEqual(expected);
});

test("a hold as an inserted row runs", () => {
  const picks = withSeats("Postgres").table("DB", "holds", "eventID pk, seatID pk, userID");
  picks.step("insert", "holds", "DB").row("set").pick("set", "userID = :userId");
  expect(resultsOf(picks)[0]).toBe("passed");
});
