import { expect, test } from "vitest";
import {
  HOLD,
  paidWith,
  SEAT,
  TAKE,
  type TicketDesign,
  TICKETS,
  ticketSheet,
} from "../../../fixtures/ticket-design.ts";
import { withEdits } from "../../model/open-question.ts";
import type { Run, RunOrder } from "../../model/run.ts";
import { parseWorksheet } from "../../syntax/document/parse-worksheet.ts";
import { scenarioRunsOf } from "./scenario-runs.ts";

const STEALS = `API->>DB: UPDATE seats SET ${TAKE} WHERE ${SEAT} AND (status = 'free' OR held_until > now())`;
const lookThenHold = (lock: string) => `API->>DB: BEGIN
API->>DB: SELECT status FROM seats WHERE ${SEAT}${lock}, and stop unless status = 'free'
API->>DB: UPDATE seats SET ${TAKE} WHERE ${SEAT}
API->>DB: COMMIT`;

const runsOf = (design: TicketDesign, challenge = "sameSeat", like?: RunOrder) =>
  scenarioRunsOf(TICKETS, parseWorksheet(ticketSheet(design)), challenge, like);
const linesOf = ({ code }: Run["steps"][number]) =>
  code.map((line) => line.map(({ text }) => text).join(""));
const comparisonsIn = ({ steps }: Run) =>
  steps.flatMap(({ code }) => code.flat()).filter((it) => it.kind === "comparison");
const outline = ({ steps }: Run) =>
  steps.map((it) => `${it.actor} ${linesOf(it)[0]?.split(" ")[0] ?? ""} ${it.result.kind}`.trim());

test("a failing run has each statement's values, its comparisons, the row and what each fan is told", () => {
  const [run] = runsOf({ reserve: STEALS }) as [Run];
  expect(run).toMatchObject({
    expected: "One fan gets it",
    got: "Both get it",
    interleavings: { count: 2, failing: 2 },
    stored: [{ table: "seats", label: "14C", columns: ["status", "holder", "held_until"] }],
    ranAs: [{ box: "DB", product: "PostgreSQL" }],
    wrong: {
      index: 1,
      overwrites: "Ana",
      expectedRows: [["held", "ana", "12:10:00"]],
      expectedReply: { isSuccess: false, text: "Seat taken" },
    },
  });
  expect(run.steps.map(({ actor, time, after, told }) => [actor, time, after, told?.text])).toEqual(
    [
      ["Ana", "12:00:00", [["held", "ana", "12:10:00"]], "Seat held"],
      ["Ben", "12:00:01", [["held", "ben", "12:10:01"]], "Seat held"],
    ],
  );
  expect(linesOf(run.steps[1]!)).toEqual([
    "UPDATE seats",
    "SET status = 'held', holder = 'ben', held_until = 12:10:01",
    "WHERE event_id = 'E1' AND seat_id = '14C'",
    "AND (status = 'free' OR held_until > now())",
  ]);
  expect(
    comparisonsIn(run).map(({ values, result, isDeciding }) => [values, result, isDeciding]),
  ).toEqual([
    ["'free' = 'free'", "true", undefined],
    ["NULL > 12:00:00", "unknown", undefined],
    ["'held' = 'free'", "false", undefined],
    ["12:10:00 > 12:00:01", "true", true],
  ]);
});

test("the starting row can be changed from the run", () => {
  const text = ticketSheet({ reserve: STEALS });
  const [status] = runsOf({ reserve: STEALS })[0]!.stored[0]!.start!;
  expect(status?.choices.map(({ answer }) => answer)).toEqual(["'held'", "'sold'"]);
  const [run] = scenarioRunsOf(
    TICKETS,
    parseWorksheet(withEdits(text, status!.choices[1]!.edits)),
    "sameSeat",
  );
  expect(run).toMatchObject({
    got: "Nobody gets it",
    stored: [{ start: [{ value: "sold" }, {}, {}] }],
  });
});

test("a race shows both reads before the second write, and after a fix the same order is blocked", () => {
  const [failing] = runsOf({ reserve: lookThenHold("") }) as [Run];
  const order = outline(failing);
  expect(order.indexOf("Ben SELECT read")).toBeLessThan(order.indexOf("Ana COMMIT done"));
  expect(failing.interleavings.failing).toBeLessThan(failing.interleavings.count);

  const [blocked] = runsOf({ reserve: lookThenHold(" FOR UPDATE") }, "sameSeat", failing.order) as [
    Run,
  ];
  expect(blocked.got).toBeUndefined();
  expect(blocked.steps.find(({ result }) => result.kind === "waits")).toMatchObject({
    actor: "Ben",
    result: { for: "Ana" },
  });
  expect(blocked.steps.flatMap(({ told }) => told?.text ?? [])).toEqual([
    "Seat held",
    "Seat taken",
  ]);
});

test("the default stop is shown", () => {
  const [run] = runsOf({}) as [Run];
  expect(run.steps.at(-1)).toMatchObject({
    result: { kind: "changed", rows: 0 },
    stopsByDefault: true,
    told: { isSuccess: false },
  });
});

test("a job's write can be the first wrong step, and its idle runs are left out", () => {
  const design = {
    boxes: "| Sweeper | worker |",
    jobs: [
      "loop every 30s\nSweeper->>DB: UPDATE seats SET status = 'free' WHERE held_until < now()\nend",
    ],
  };
  const [run] = runsOf(design, "holdEnds") as [Run];
  expect(run.steps.filter(({ actor }) => actor === "Sweeper")).toEqual([
    run.steps[run.wrong!.index],
  ]);
  expect(run.wrong).toEqual({
    index: expect.any(Number),
    overwrites: "Ana",
    expectedRows: [["sold", "ana", "12:10:00"]],
  });
});

test("a sale of another fan's fresh hold is the first wrong step, although that fan buys it later", () => {
  const check = `API->>DB: SELECT holder FROM seats WHERE ${SEAT}, and stop unless holder = :userId`;
  const sale = `API->>DB: UPDATE seats SET status = 'sold' WHERE ${SEAT} AND held_until > now()`;
  const runs = runsOf({ buy: `${check}\n${paidWith(sale)}` }, "holdEnds");
  const firstSales = runs.map(({ steps }) =>
    steps.findIndex(({ after }) => after[0]?.[0] === "sold"),
  );
  const byAna = runs.filter((run, at) => run.steps[firstSales[at]!]?.actor === "Ana");
  expect(byAna).not.toEqual([]);
  for (const run of byAna)
    expect(run.wrong).toMatchObject({ index: firstSales[runs.indexOf(run)], overwrites: "Ben" });
});

test("a refusal marks the comparison that turned the fan away", () => {
  const [run] = runsOf(
    { reserve: HOLD.replace("< now()", "< now() - interval '1 hour'") },
    "holdEnds",
  ) as [Run];
  expect(run.wrong?.expectedReply).toEqual({ isSuccess: true, text: "Seat held" });
  expect(comparisonsIn(run).filter(({ isDeciding }) => isDeciding)).toMatchObject([
    { values: "12:10:00 < 11:20:01", result: "false" },
  ]);
});

test.each([
  ["version IS NULL", []],
  ["status <> 'sold' AND version IS NULL", ["status != 'sold'"]],
])("an overwrite under %s blames only a column that the rival wrote", (tests, blamed) => {
  const reserve = HOLD.replace(/\(status = 'free'.*/, tests);
  const [run] = runsOf({ reserve }) as [Run];
  expect(run.wrong?.overwrites).toBe("Ana");
  const deciding = comparisonsIn(run).filter(({ isDeciding }) => isDeciding);
  expect(deciding.map(({ text }) => text)).toEqual(blamed);
});

test("a run shows Redis keys with their expiry", () => {
  const reserve = "API->>Redis: SET reservations:{seatId}:{userId} 1 NX EX 600";
  const [run] = runsOf({ boxes: "| Redis | Redis |", reserve, buy: paidWith("") }) as [Run];
  expect(run.stored.map(({ label }) => label)).toEqual([
    "reservations:14C:ana",
    "reservations:14C:ben",
  ]);
  expect(run.steps.map(({ after }) => after)).toEqual([
    [["1", "12:10:00"], null],
    [
      ["1", "12:10:00"],
      ["1", "12:10:01"],
    ],
  ]);
});

test("an open test has no runs", () => {
  expect(runsOf({ setup: "" })).toEqual([]);
});

test("a run shows every row of an insert", () => {
  const insert = `API->>DB: INSERT INTO seats (event_id, seat_id, status, holder) VALUES (:eventId, 'a', 'held', :userId), (:eventId, 'b', 'free', :userId)`;
  const [run] = runsOf({ reserve: insert }) as [Run];
  expect(linesOf(run.steps[0]!)).toEqual([
    "INSERT INTO seats (event_id, seat_id, status, holder)",
    "VALUES ('E1', 'a', 'held', 'ana'),",
    "('E1', 'b', 'free', 'ana')",
  ]);
});
