import { expect, test } from "vitest";
import {
  HOLD,
  IS_FREE,
  outcomesOf,
  paidWith,
  SEAT,
  SELL,
  TAKE,
  type TicketDesign,
  TICKETS,
  ticketSheet,
} from "../../../fixtures/ticket-design.ts";
import { withEdits } from "../../model/open-question.ts";
import { parseWorksheet } from "../../syntax/document/parse-worksheet.ts";
import { judgeDesign } from "../../judge/verdict/judge-design.ts";
import { setupEdits } from "../../judge/verdict/scenario-runs.ts";

const PASSED = { sameSeat: "passed", holdEnds: "passed" };
const BLIND_HOLD = `API->>DB: UPDATE seats SET ${TAKE} WHERE ${SEAT}`;
const READ = `API->>DB: SELECT status FROM seats WHERE ${SEAT}`;
const REDIS = "| Redis | Redis |";
const RECONCILER = `loop every 1m
Worker->>DB: read bookings
Worker->>Provider: call Provider
Worker->>DB: write seats only if status is unchanged
end`;

const judge = (text: string) =>
  judgeDesign(TICKETS, parseWorksheet(text), { skipsIncidents: true });

/** Picks each answer from the first question that offers it. */
function answered(text: string, ...answers: string[]): string {
  return answers.reduce((sheet, answer) => {
    const choice = judge(sheet)
      .questions.flatMap(({ choices }) => choices)
      .find((it) => it.answer === answer);
    return withEdits(sheet, choice!.edits);
  }, text);
}

test.each<[string, TicketDesign, string]>([
  [
    "a technique's name",
    { reserve: "API->>DB: write seats only if status is unchanged" },
    "state-the-condition",
  ],
  [
    "a technique's name after SQL",
    { reserve: `${BLIND_HOLD} only if the version is unchanged` },
    "state-the-condition",
  ],
  [
    "a booking as the only record of a hold",
    { reserve: "API->>DB: write bookings" },
    "state-the-condition",
  ],
  [
    "one seat of a list",
    { reserve: `${READ.replace("= :seatId", "IN (:seatIds)")}, and stop if no row\n${HOLD}` },
    "name-has-several-values",
  ],
  ["a write without values", { reserve: "API->>DB: write seats" }, "state-the-condition"],
  [
    "plain words without a row",
    { reserve: "API->>DB: update seats set status to held only if status is free" },
    "state-the-condition",
  ],
  [
    "a check in English",
    { reserve: `${READ}\nNote over API: stop if somebody has the seat\n${BLIND_HOLD}` },
    "result-not-used, state-the-condition",
  ],
  [
    "a read that nothing checks",
    { reserve: `${READ} // is it free?\n${BLIND_HOLD}` },
    "result-not-used",
  ],
  [
    "a branch in English",
    { reserve: `${READ}\nopt the seat is free\n${BLIND_HOLD}\nend` },
    "result-not-used, ask-branch",
  ],
  [
    "a branch that skips the write",
    {
      reserve: `API->>DB: BEGIN\n${READ} FOR UPDATE\nopt status = 'free'\n${BLIND_HOLD}\nend\nAPI->>DB: COMMIT`,
    },
    "ask-outcome",
  ],
  [
    "replies without status codes",
    { reserve: `${HOLD}\nalt no row changed\nAPI-->>Fan: sorry\nelse\nAPI-->>Fan: yours\nend` },
    "ask-outcome",
  ],
  ["no starting row", { setup: "" }, "ask-start-value"],
  [
    "a deadline that may start in the past",
    { setup: "", reserve: `${BLIND_HOLD} AND held_until < now()` },
    "ask-start-value",
  ],
  ["an unknown name", { reserve: HOLD.replace(":seatId", ":seat") }, "ask-name"],
  [
    "a misspelled column",
    { reserve: HOLD.replace("held_until <", "held_till <") },
    "column-not-in-table",
  ],
  [
    "an unreadable starting row",
    { setup: "start: seats(status = 'free)" },
    "ask-start-value, setup-line-unreadable",
  ],
  [
    "a list in the place of one value",
    { reserve: HOLD.replace(":seatId", ":seatIds") },
    "name-has-several-values",
  ],
  [
    "a lock that was not compared",
    { reserve: `API->>DB: SELECT pg_advisory_xact_lock(:seatId)\n${HOLD}` },
    "cannot-run",
  ],
  [
    "a transaction on an uncompared product",
    {
      store: "Oracle",
      reserve: `API->>DB: BEGIN ISOLATION LEVEL SERIALIZABLE\n${HOLD}\nAPI->>DB: COMMIT`,
    },
    "cannot-run",
  ],
  [
    "a script by its hash",
    { boxes: REDIS, reserve: "API->>Redis: EVALSHA hold_seat 1 reservations:{seatId} {userId}" },
    "cannot-run-script, result-not-used",
  ],
  [
    "a script on an SQL database",
    { reserve: `critical atomic script\n${HOLD}\nend` },
    "script-outside-one-cache",
  ],
])("%s leaves the test open", (_, design, rules) => {
  const open = outcomesOf(design)["sameSeat"]!.replace("open: ", "").split(", ");
  expect(new Set(open)).toEqual(new Set(rules.split(", ")));
});

test("a technique's name gets no pass from the general race rule", () => {
  const { challenges } = judge(
    ticketSheet({ reserve: "API->>DB: write seats only if status is unchanged" }),
  );
  expect(challenges.find(({ id }) => id === "sameSeat")?.state).toBe("needs-answer");
});

test("the general rule still fails words that state a flaw, and leaves complete statements to the run", () => {
  const rulesOf = (reserve: string) =>
    judge(ticketSheet({ reserve }))
      .checks.flatMap(({ faults }) => faults)
      .filter((it) => it.challenge === "sameSeat" && !it.isQuestion)
      .map(({ rule }) => rule);
  expect(rulesOf("API->>DB: read seats\nAPI->>DB: write seats after a separate check")).toEqual([
    "lost-update",
  ]);
  expect(rulesOf(HOLD.replace("< now()", "> now()"))).toEqual(["scenario-fails"]);
});

test("all open points are reported at once, and picking their answers makes the design run", () => {
  const text = ticketSheet({
    setup: "",
    reserve: HOLD.replace(":userId", ":fan"),
    buy: paidWith(SELL.replace(":userId", ":fan")).replace(
      "authorize",
      "call Provider with a timeout of 2s",
    ),
  });
  expect(outcomesOf(text)["holdEnds"]).toBe("open: ask-name, ask-start-value, ask-provider-action");
  const done = answered(text, "'free'", ":userId", "authorize");
  expect(done).toContain("start: seats(status = 'free')\n\nlet :fan = :userId\n");
  expect(done).toContain("API->>Provider: authorize with a timeout of 2s\n");
  expect(outcomesOf(done)).toEqual(PASSED);
});

test("each call to the provider gets its own question, in the order of the calls", () => {
  const buy = paidWith(SELL).replaceAll(/authorize|capture/g, "call Provider");
  const text = ticketSheet({ buy });
  expect(judge(text).questions.filter(({ rule }) => rule === "ask-provider-action")).toHaveLength(
    2,
  );
  expect(outcomesOf(answered(text, "authorize", "capture"))).toEqual(PASSED);
});

test("a parameter named result is not the result of a write", () => {
  const buy = paidWith(`${SELL}\nAPI->>DB: UPDATE seats SET version = {result} WHERE ${SEAT}`);
  expect(outcomesOf({ buy })).toEqual(PASSED);
});

test("a starting value is picked from the values in the user's statements", () => {
  const question = judge(ticketSheet({ setup: "" })).questions.find(
    ({ rule }) => rule === "ask-start-value",
  );
  expect(question?.choices.map(({ answer }) => answer)).toEqual(["'free'", "'held'", "'sold'"]);
});

test("a typed starting value replaces the old one, and stays text", () => {
  const text = ticketSheet({ setup: "start: seats(version = 0, status = 'held')" });
  const typed = (value: string) =>
    withEdits(
      text,
      setupEdits(TICKETS, parseWorksheet(text), { table: "seats", column: "status" }, value),
    );
  expect(outcomesOf(typed("free"))).toEqual(PASSED);
  expect(typed("it's $& free\n## Requests")).toContain(
    "start: seats(version = 0, status = 'it''s $& free ## Requests')\n",
  );
});

test("a value that reaches no condition is never asked about", () => {
  expect(
    outcomesOf({ reserve: HOLD.replace("SET ", "SET version = :whatever * 2, price = ?, ") }),
  ).toEqual(PASSED);
});

test("a default value needs no starting row", () => {
  const tables =
    "CREATE TABLE seats (event_id INT, seat_id TEXT, status TEXT DEFAULT 'free', holder TEXT, held_until TIMESTAMP, PRIMARY KEY (event_id, seat_id));";
  expect(outcomesOf({ tables, setup: "" })).toEqual(PASSED);
});

test("a value that was read does not hide a declared name", () => {
  const buy = paidWith(
    `API->>DB: SELECT holder FROM seats WHERE ${SEAT}, and stop if no row\n${SELL.replace(":userId", ":holder")}`,
  );
  const start = "start: seats(status = 'free')";
  expect(outcomesOf({ buy, setup: `let :holder = :userId\n\n${start}` })).toEqual(PASSED);
  expect(outcomesOf({ buy, setup: start })["holdEnds"]).toBe("Ana buys the seat that Ben holds");
});

test.each([
  ["a list", "- `let :fan = :userId`\n- `start: seats(status = 'free')`"],
  ["a code block", "```text\nlet :fan = :userId\nstart: seats(status = 'free')\n```"],
  ["a word processor's text", "Let :fan = :user\\_id\n\nStart: seats (status = ‘free’)"],
])("names and starting rows can be written as %s", (_, setup) => {
  expect(outcomesOf({ setup, reserve: HOLD.replace(":userId", ":fan") })).toEqual(PASSED);
});

test("a job that calls a provider excuses only what it could have prevented", () => {
  const design = { boxes: "| Worker | worker |", jobs: [RECONCILER] };
  expect(outcomesOf(design)).toEqual(PASSED);
  const neverEnds = HOLD.replace(IS_FREE, "status = 'free'");
  expect(outcomesOf({ ...design, reserve: neverEnds })["holdEnds"]).toBe("The seat stays held");
  const readsSeats = [RECONCILER.replace("read bookings", "read seats")];
  expect(outcomesOf({ ...design, jobs: readsSeats, reserve: neverEnds })["holdEnds"]).toBe(
    "open: job-not-run",
  );
  const buy = `API->>DB: write bookings\nAPI->>Provider: charge\n${SELL}`;
  expect(outcomesOf({ ...design, buy })["holdEnds"]).toBe("open: refund-not-run");
});

test("an ID that the first request never stores is asked about", () => {
  expect(outcomesOf({ buy: paidWith(SELL.replace(":userId", ":holdId")) })["holdEnds"]).toBe(
    "open: input-never-stored",
  );
});

test("a search that reaches its bound is open, and never a pass", () => {
  const counts = Array.from(
    { length: 7 },
    () => `API->>DB: UPDATE seats SET holder = holder || :userId WHERE ${SEAT} AND holder != 'x'`,
  );
  const design = {
    setup: "start: seats(status = 'free', holder = 'a')",
    reserve: [...counts, HOLD].join("\n"),
  };
  expect(outcomesOf(design)["sameSeat"]).toBe("open: too-many-interleavings");
});

test("a request must wait for the write that decides its response", () => {
  const sale = SELL.replace("->>", "-)");
  expect(outcomesOf({ buy: paidWith(sale) })["holdEnds"]).toBe("open: state-the-condition");
});

test("a request may look for an input that it has stored as its own row's ID", () => {
  const buy = [
    "API->>DB: INSERT INTO bookings (bookingID, status) VALUES (:holdId, 'pending')",
    SELL,
    "API->>DB: UPDATE bookings SET status = 'paid' WHERE bookingID = :holdId",
  ].join("\n");
  expect(outcomesOf({ buy })).toEqual(PASSED);
});
