import { expect, test } from "vitest";
import { loadSystem, parseWorksheet, type Run } from "../../../../graders/designs/index.ts";
import { PACKAGE_ROOT } from "../../../../graders/files/index.ts";
import { HOLD, TICKETS, ticketSheet } from "../../../../graders/fixtures/ticket-design.ts";
import { gradeWorksheet } from "../../../../graders/worksheets/index.ts";
import { runId } from "../../../ui/worksheet/run-id.ts";
import { selectRuns } from "./select-runs.ts";

function runsOf(reserve: string, which: string): readonly Run[] {
  const sheet = parseWorksheet(ticketSheet({ reserve }));
  const system = loadSystem(PACKAGE_ROOT, "ticket-booking");
  return selectRuns(which, TICKETS, sheet, gradeWorksheet(system, sheet, { threshold: 60 }));
}

test("after a fix, a failing run's ID shows the same order, in which the second fan is refused", () => {
  const failing = runsOf(HOLD.replace("< now()", "> now()"), "sameSeat");
  const replies = failing.map((run) =>
    runsOf(HOLD, runId(run))
      .flatMap(({ steps }) => steps)
      .map(({ actor, told }) => `${actor}: ${told?.text}`),
  );
  expect(replies).toEqual([
    ["Ana: Seat held", "Ben: Seat taken"],
    ["Ben: Seat held", "Ana: Seat taken"],
  ]);
});
