import { expect, test } from "vitest";
import { inBrackets, readStep } from "../../../fixtures/read-step.ts";
import type { Access } from "../../model/statement.ts";
import { checksAtEnd } from "../checks/parse-check.ts";
import { parseSql } from "../sql/parse-sql.ts";
import { splitLabel } from "./split-label.ts";

const valuesOf = (statement: unknown) => {
  const { set, condition } = statement as Access;
  return { set, condition: condition?.expr };
};

test.each([
  [
    "set state to held, holder to :userId where seat_id = :seatId only if state is free",
    "SET state = 'held', holder = :userId WHERE seat_id = :seatId AND state = 'free'",
  ],
  [
    "set state to held and holder to :userId where seat_id is :seatId",
    "SET state = 'held', holder = :userId WHERE seat_id = :seatId",
  ],
  [
    "set until to now + 10 min, n to n + 1 where seat_id in :seatIds",
    "SET until = now() + interval '10 minutes', n = n + 1 WHERE seat_id IN (:seatIds)",
  ],
  [
    "set holder = :userId, ends = now + :holdTime, n to n + 1",
    "SET holder = :userId, ends = now() + :holdTime, n = n + 1",
  ],
  [
    "set holder to empty, ends to NULL where ends is before now and state is not sold",
    "SET holder = NULL, ends = NULL WHERE ends < now() AND state != 'sold'",
  ],
  [
    "set state to held where seat_id = :s and (state is free or (state is held and ends is before now))",
    "SET state = 'held' WHERE seat_id = :s AND (state = 'free' OR (state = 'held' AND ends < now()))",
  ],
  [
    "set state to held only if holder is empty or holder is not :userId and n is at least 2",
    "SET state = 'held' WHERE holder IS NULL OR (holder != :userId AND n >= 2)",
  ],
  [
    "set state to held where n is at most 1 and b is less than 2 and c is more than 3 and ends is after now",
    "SET state = 'held' WHERE n <= 1 AND b < 2 AND c > 3 AND ends > now()",
  ],
])("update seats %s says the same as its SQL", (words, sql) => {
  const { parts, ignored, ambiguities } = readStep(`API->DB: update seats ${words}`);
  expect([ignored, ambiguities]).toEqual([[], []]);
  expect(valuesOf(parts[0]?.statement)).toEqual(valuesOf(parseSql(`UPDATE seats ${sql}`)));
});

test.each([
  "update seats set state to held for :userId",
  "update seats set ends to 10 minutes from now",
  "update seats set ends to now plus 10 minutes",
  "update seats set state = 'held', and stop if state is sold",
  "read seats for :seatId",
])("kata asks about %s, and drops no value", (label) => {
  expect(readStep(`API->DB: ${label}`).ambiguities).not.toEqual([]);
});

test.each([
  ["DB: SELECT * FROM seats", ", and stop if state = 'sold'", "", "read seats"],
  ["DB: SELECT * FROM seats WHERE id = :s", " and stop if n > 1", "", "read seats [where=id:?]"],
  [
    "DB: read seats",
    ", and stop if state = 'a, b' or (n in (1, 2) and n + 1 > 2)",
    ", with a timeout of 2s",
    "read seats [timeout=2s]",
  ],
  ["DB: read seats with a lock", ", and stop unless n = 0", "", "read seats [guard=lock]"],
  ["DB: delete seats", ", and go on", "", "delete seats [onConflict=continue]"],
  ["DB: write seats", ", and retry if no row changed", "", "write seats [onConflict=stop]"],
  ["Redis: GET links:{a}", ", and stop unless result = :userId", "", "read links"],
  ["Redis: n = INCR links:{a}", ", and stop if n > 3", "", "write links [guard=atomic, mode=add]"],
])("after %s, the check%s is no part of the statement", (start, check, rest, expected) => {
  const reading = readStep(`API->${start}${check}${rest}`);
  expect([inBrackets(reading), reading.ignored, reading.ambiguities]).toEqual([expected, [], []]);
  const words = splitLabel(start.replace(/^\w+: /, "") + check + rest).statements[0]!.words;
  const found = checksAtEnd(words)[0]!;
  expect(words.slice(found.start, found.end)).toBe(check);
});

test("a provider's action is read", () => {
  expect(readStep("API->Stripe: authorize with a timeout of 2s").ignored).toEqual([]);
});
