import { expect, test } from "vitest";
import {
  HOLD,
  outcomesOf,
  paidWith,
  SEAT,
  SEATS,
  SELL,
  type TicketDesign,
  TICKETS,
  ticketSheet,
} from "../../../fixtures/ticket-design.ts";
import { BLIND_HOLD, FREE, HOLD_IF_FREE, lines } from "../../../fixtures/ticket-parts.ts";
import { withEdits } from "../../model/open-question.ts";
import { parseWorksheet } from "../../syntax/document/parse-worksheet.ts";
import { judgeDesign } from "../verdict/judge-design.ts";
import { scenarioRunsOf } from "../verdict/scenario-runs.ts";

const PASSED = { sameSeat: "passed", holdEnds: "passed" };
const KEY = "reservations:{seatId}";
const READ = `API->>DB: SELECT * FROM seats WHERE ${SEAT}`;
const STOP_IF_TAKEN = "Note over API: stop if status = 'sold' OR held_until >= now()";
const RELEASE = `Timers-)Worker: deliver\nWorker->>DB: ${FREE} WHERE ${SEAT} AND status = 'held' AND holder = :userId`;
const BOXES = "| Worker | worker |\n| Timers | SQS |";

const inTransaction = (...steps: string[]) =>
  lines("API->>DB: BEGIN", ...steps, "API->>DB: COMMIT");
const byOwner = (...steps: string[]) => lines(...steps).replaceAll("API->>DB", "Seller->>DB");
const withJob = (period: string, ...steps: string[]): TicketDesign => ({
  boxes: "| Worker | worker |",
  jobs: [lines(`loop every ${period}`, ...steps, "end")],
});
const inRedis = (...reserve: string[]): TicketDesign => ({
  boxes: "| Redis | Redis |",
  reserve: lines(...reserve),
  buy: lines(
    `API->>Redis: GET ${KEY}, and stop unless result = :userId`,
    paidWith(`API->>DB: UPDATE seats SET status = 'sold' WHERE ${SEAT} AND status = 'free'`),
  ),
});
const withHoldId = (reserve: string): TicketDesign => ({
  tables: `${SEATS.replace("version", "hold_id")}\ncarts(id pk, user_id)`,
  reserve: reserve.replace("SET ", "SET hold_id = :holdId, "),
  buy: paidWith(SELL.replace("holder = :userId", "hold_id = :holdId")),
});
const routedBy = (key: string): TicketDesign => ({
  boxes: "| Seller | service |",
  reserve: byOwner(
    `API->>Seller: reserve, routed by ${key}`,
    READ,
    STOP_IF_TAKEN,
    `${BLIND_HOLD} as the single writer`,
  ),
  buy: paidWith(`${SELL} AND held_until >= now()`),
});
const questionsOf = (text: string) =>
  judgeDesign(TICKETS, parseWorksheet(text), { skipsIncidents: true }).questions;

test.each<[string, TicketDesign]>([
  ["the hold time after PX", inRedis(`API->>Redis: SET ${KEY} {userId} NX PX {holdTime}`)],
  [
    "a read that also finds the ID of an earlier hold",
    withHoldId(inTransaction(`${READ} FOR UPDATE`, STOP_IF_TAKEN, BLIND_HOLD)),
  ],
  [
    "a hold's ID that the database makes",
    withHoldId(`API->>DB: INSERT INTO carts (user_id) VALUES (?) RETURNING id AS holdId\n${HOLD}`),
  ],
  [
    "a branch without steps between two others",
    {
      reserve: inTransaction(
        `${READ} FOR UPDATE`,
        "alt status = 'sold'\nAPI-->>Fan: 409\nelse status = 'free' OR held_until < now()",
        "else\nAPI-->>Fan: 409\nend",
        BLIND_HOLD,
      ),
    },
  ],
  [
    "two checks at the end of a step",
    {
      reserve: inTransaction(
        `${READ} FOR UPDATE, and stop if status = 'sold', and stop if held_until >= now()`,
        BLIND_HOLD,
      ),
    },
  ],
  [
    "a reminder with a shorter delay than the release",
    {
      boxes: `${BOXES}\n| Reminders | SQS |\n| Mailer | worker |`,
      reserve: lines("API-)Reminders: send after 5m", "API-)Timers: send after 10m", HOLD_IF_FREE),
      jobs: ["Reminders-)Mailer: deliver\nMailer->>DB: write bookings", RELEASE],
    },
  ],
  [
    "an owner whose key is declared",
    { ...routedBy("section"), setup: "start: seats(status = 'free')\n\nlet :section = :eventId" },
  ],
])("a design with %s passes", (_, design) => {
  expect(outcomesOf(design)).toEqual(PASSED);
});

test.each<[string, TicketDesign, Record<string, string>]>([
  [
    "checks in one call to an owner, and writes in the next",
    {
      ...routedBy("eventID"),
      reserve: byOwner(
        "API->>Seller: check, routed by eventID",
        READ,
        STOP_IF_TAKEN,
        "API->>Seller: reserve, routed by eventID",
        `${BLIND_HOLD} as the single writer`,
      ),
    },
    { sameSeat: "Both get it" },
  ],
  [
    "frees all holds every ten minutes, whatever their age",
    { ...withJob("10m", `Worker->>DB: ${FREE} WHERE status = 'held'`), reserve: HOLD_IF_FREE },
    { sameSeat: "Both hold it" },
  ],
  [
    "frees sold seats in a WITH query",
    {
      ...withJob(
        "1m",
        `Worker->>DB: WITH e AS (${FREE} WHERE held_until < now() RETURNING seat_id) INSERT INTO outbox (seat_id) SELECT seat_id FROM e`,
      ),
      tables: `${SEATS}\noutbox(id pk, seat_id)`,
    },
    { holdEnds: "The seat is sold twice" },
  ],
  [
    "deletes the hold as a command's second key",
    inRedis(`API->>Redis: SET ${KEY} {userId} NX EX 600`, `API->>Redis: DEL maps:{eventId} ${KEY}`),
    { sameSeat: "Both get it" },
  ],
  [
    "can crash before it sends the message that ends the hold",
    { boxes: BOXES, reserve: `${HOLD_IF_FREE}\nAPI-)Timers: send after 10m`, jobs: [RELEASE] },
    { holdEnds: "The seat stays held" },
  ],
])("a design that %s fails", (_, design, expected) => {
  expect(outcomesOf(design)).toMatchObject(expected);
});

test.each<[string, TicketDesign, string]>([
  ["an owner's key that is no input", routedBy("section"), "ask-name"],
  [
    "a charge in parallel with the sale",
    { buy: `API->>DB: write bookings\npar\n${SELL}\nand\nAPI->>Provider: charge\nend` },
    "state-the-condition",
  ],
  [
    "an NX that nobody waits for",
    inRedis(`API-)Redis: SET ${KEY} {userId} NX EX 600`),
    "state-the-condition",
  ],
  [
    "a block that does not say how it is atomic",
    inRedis(
      `critical at once\nAPI->>Redis: SETNX ${KEY} {userId}\nAPI->>Redis: EXPIRE ${KEY} 600\nend`,
    ),
    "state-the-condition",
  ],
  [
    "a check on a replica",
    {
      boxes: "| Replica | Postgres |",
      reserve: `${READ.replace("DB", "Replica")}, and stop unless status = 'free'\n${HOLD}`,
    },
    "state-the-condition",
  ],
  [
    "a check of a read value against an unknown name",
    { reserve: `${READ}\nNote over API: stop if status = free\n${HOLD}` },
    "ask-name",
  ],
  [
    "an unknown value that decides whether a unique index applies",
    {
      tables: `${SEATS}\nreservations(id pk, seat_id, is_live, unique (seat_id) where is_live = true)`,
      reserve: `API->>DB: INSERT INTO reservations (seat_id, is_live) VALUES (:seatId, :flag)\n${HOLD}`,
    },
    "ask-name",
  ],
  [
    "a branch in English that guards a version check",
    {
      setup: "start: seats(status = 'free', version = 0)",
      reserve: lines(
        READ,
        "break the seat is taken\nAPI-->>Fan: 409\nend",
        `${BLIND_HOLD.replace("SET ", "SET version = version + 1, ")} AND version = :version`,
      ),
    },
    "ask-branch",
  ],
  [
    "a job's branch for a hold that has timed out",
    withJob("1m", `opt hold timed out\nWorker->>DB: ${FREE} WHERE held_until < now()\nend`),
    "ask-branch",
  ],
  [
    "a charge inside a transaction on an uncompared product",
    { store: "Spanner", buy: inTransaction(SELL, "API->>Provider: charge") },
    "cannot-run",
  ],
  [
    "a lock on a product that only speaks MySQL's protocol",
    { store: "TiDB (MySQL)", reserve: inTransaction(`${READ} FOR UPDATE`, STOP_IF_TAKEN, HOLD) },
    "cannot-run",
  ],
  [
    "a text that doubles forty times",
    {
      reserve: `Note over API: let x = 'a'\n${"Note over API: let x = x || x\n".repeat(40)}${HOLD}`,
    },
    "cannot-run",
  ],
])("%s leaves the test open", (_, design, rule) => {
  expect(outcomesOf(design)["holdEnds"]).toBe(`open: ${rule}`);
});

test("a refund in the branch after `success` is asked about in one round", () => {
  const branches =
    "alt success\nAPI-->>Fan: 201\nelse failure\nAPI->>Provider: refund\nAPI-->>Fan: 410\nend";
  const text = ticketSheet({ buy: lines("API->>Provider: charge", SELL, branches) });
  const [success, failure] = questionsOf(text).filter(({ rule }) => rule === "ask-branch");
  const edits = [...success!.choices[1]!.edits, ...failure!.choices[0]!.edits];
  expect(outcomesOf(withEdits(text, edits))).toEqual(PASSED);
});

test("no choice rewrites a step as if it were the label of a branch", () => {
  const buy = lines("API->>Provider: charge", SELL, "API->>Provider: refund after a failure");
  const asked = questionsOf(ticketSheet({ buy })).filter(({ rule }) => rule === "ask-branch");
  expect(asked.map(({ choices }) => choices)).toEqual([[]]);
});

test("a run marks the write to the seat, and not a counter that both callers change", () => {
  const count =
    "API->>DB: UPDATE stats SET holds = holds + 1 WHERE event_id = :eventId AND holds < 9";
  const text = ticketSheet({
    tables: `${SEATS}\nstats(event_id pk, holds default 0)`,
    reserve: lines(count, BLIND_HOLD),
  });
  const [run] = scenarioRunsOf(TICKETS, parseWorksheet(text), "sameSeat");
  expect(run?.steps[run.wrong!.index]?.at?.line).toBe(text.split("\n").indexOf(BLIND_HOLD) + 1);
});
