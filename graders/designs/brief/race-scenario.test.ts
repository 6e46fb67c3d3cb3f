import { describe, expect, test } from "vitest";
import {
  BOOKINGS,
  checkOwnQuestion,
  failuresOf,
  NO_KEY,
  NOT_SHARED,
  ownCalendar,
  start,
  steps,
} from "../../fixtures/own-calendar.ts";
import { withEdits } from "../model/open-question.ts";

describe("the inputs that two callers share", () => {
  const answered = (text: string) => {
    const [question, ...others] = checkOwnQuestion(text).design.questions;
    expect([question?.rule, others]).toEqual(["ask-shared-inputs", []]);
    return withEdits(text, question!.choices[0]!.edits);
  };

  test("are asked for, and the first choice is the row's key", () => {
    expect(answered(ownCalendar(NOT_SHARED))).toBe(ownCalendar());
  });

  test.for([
    ["seats_left = seats_left - :n WHERE roomId = :roomId AND seats_left >= :n", "n"],
    ["seats_left = seats_left + 1 WHERE roomId = :roomId AND seats_left = :seen", "seen"],
  ])("get a value if they are numbers, as in %s", ([clauses, name]) => {
    const text = answered(
      ownCalendar(
        NOT_SHARED,
        [BOOKINGS, "bookings(roomId pk, seats_left)"],
        start("bookings(seats_left = :justEnough)"),
        steps(`API->>Rooms: UPDATE bookings SET ${clauses}`),
      ),
    );
    expect(text).toContain(`for the same :roomId and :${name} = 1\n`);
    expect(checkOwnQuestion(text).design.challenges[0]).toMatchObject({ basis: "replayed" });
  });
});

test("a caller who is told that there was nothing to do has not won", () => {
  const branches = steps(
    "API->>Rooms: INSERT INTO bookings (roomId, slot) VALUES (:roomId, :slot) ON CONFLICT DO NOTHING",
    "alt no row changed",
    "API-->>Client: 200",
    "end",
  );
  expect(failuresOf(branches)).toEqual([]);
});

test.for([
  [" AND balance >= :amount", []],
  ["", [["scenario-fails", "one winner"]]],
] as const)(
  "a transfer finds both accounts, and its debit has the condition “%s”",
  ([condition, failures]) => {
    const transfer = steps(
      `API->>Rooms: BEGIN; UPDATE bookings SET balance = balance - :amount WHERE roomId = :fromId${condition}`,
      "API->>Rooms: UPDATE bookings SET balance = balance + :amount WHERE roomId = :toId; COMMIT",
    );
    expect(
      failuresOf(
        transfer,
        [BOOKINGS, "bookings(roomId pk, balance)"],
        [":roomId and :slot", ":fromId and :amount = 1"],
        start("bookings(balance = :justEnough)"),
      ),
    ).toEqual(failures);
  },
);

test.for([
  ["visits = visits + 1", false],
  ["userId = 'nobody'", true],
] as const)("a job's write of %s after a call is asked about its race: %s", ([change, isAsked]) => {
  const job = `loop every 1m\nMailer->>Email: call email\nMailer->>Rooms: UPDATE bookings SET ${change}\nend`;
  const text = `${ownCalendar([NOT_SHARED[0], ""], steps("API->>Rooms: write bookings with a lock"))}\n## Background jobs\n\n\`\`\`mermaid\nsequenceDiagram\n${job}\n\`\`\`\n`;
  const race = checkOwnQuestion(text).design.checks.find(({ id }) => id === "race");
  expect(race?.faults.some(({ rule }) => rule === "ask-attribute")).toBe(isAsked);
});

test("a generated ID picks no winner", () => {
  const text = ownCalendar(
    NO_KEY,
    NOT_SHARED,
    steps("API->>Rooms: insert bookings with a Snowflake ID"),
  );
  expect(checkOwnQuestion(text).design.challenges[0]?.state).not.toBe("passed");
});

test("an input that is only stored does not fill the starting row", () => {
  const update =
    "UPDATE bookings SET userId = :userId WHERE roomId = :roomId AND slot = :slot AND userId IS NULL";
  const [race] = checkOwnQuestion(ownCalendar(steps(`API->>Rooms: ${update}`))).design.challenges;
  expect(race).toMatchObject({ state: "passed", basis: "replayed" });
});

test("a lock that is taken after the insert passes only in the same transaction", () => {
  const stateWith = (begin: string, commit: string) =>
    checkOwnQuestion(
      ownCalendar(
        [BOOKINGS, `${NO_KEY[1]}\nlocks(roomId pk, slot pk)`],
        steps(
          `API->>Rooms: ${begin}INSERT INTO bookings (roomId, slot) VALUES (:roomId, :slot)`,
          `API->>Rooms: INSERT INTO locks (roomId, slot) VALUES (:roomId, :slot)${commit}`,
        ),
      ),
    ).design.challenges[0]?.state;
  expect([stateWith("", ""), stateWith("BEGIN; ", "; COMMIT")]).toEqual(["needs-answer", "passed"]);
});

describe("an update before the step that turns the loser away", () => {
  const ROW = "WHERE roomId = :roomId AND slot = :slot";
  const LOCK = "INSERT INTO locks (roomId, slot) VALUES (:roomId, :slot)";
  const TAKE = `UPDATE bookings SET userId = :userId ${ROW}`;
  const SELL = `UPDATE bookings SET seats = seats - 1 ${ROW}`;
  const UNDO = `UPDATE bookings SET seats = seats + 1 ${ROW}`;
  const KEPT = ["failed", "The loser's update stays"];
  const PASSED = ["passed", "replayed"];

  test.for([
    [[TAKE, LOCK], KEPT],
    [[SELL, LOCK], KEPT],
    [[`BEGIN; ${TAKE}; COMMIT`, LOCK], KEPT],
    [[`BEGIN; ${TAKE}`, `${LOCK}; COMMIT`], PASSED],
    [[LOCK, TAKE], PASSED],
    [[UNDO, LOCK], PASSED],
    [[SELL, LOCK, "alt duplicate", UNDO, "API-->>Client: 409", "end"], PASSED],
    [[SELL, LOCK, "opt failure", UNDO, "API-->>Client: 409", "end"], PASSED],
    [[SELL, LOCK, "alt insert failed", UNDO, "API-->>Client: 409", "end"], PASSED],
    [[SELL, "opt failure", UNDO, "end", LOCK], KEPT],
    [[UNDO, LOCK, "alt duplicate", SELL, "API-->>Client: 409", "end"], PASSED],
  ])("%j", ([lines = [], expected]) => {
    const { challenges, checks } = checkOwnQuestion(
      ownCalendar(
        [BOOKINGS, "bookings(roomId pk, slot pk, userId, seats)\nlocks(roomId pk, slot pk)"],
        steps(...lines.map((it) => (/^[A-Z]+[ ;]/.test(it) ? `API->>Rooms: ${it}` : it))),
      ),
    ).design;
    const [got] = checks
      .flatMap(({ faults }) => faults)
      .flatMap((it) => (it.rule === "scenario-fails" ? it.params.got : []));
    expect([challenges[0]?.state, got ?? challenges[0]?.basis]).toEqual(expected);
  });
});
