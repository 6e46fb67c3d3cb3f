import { expect, test } from "vitest";
import { readComparison } from "../../designs/syntax/writer/written-tests.ts";
import { inBrackets } from "../../fixtures/read-step.ts";
import { moveRow, removeRow, renameRow } from "../edit/edit-rows.ts";
import { stepWords } from "../edit/step-words.ts";
import { lineNotesText } from "../line/line-notes.ts";
import { joinPrevious, setClause, setOperation, setStepNote, splitPart } from "./change-step.ts";
import { setValues } from "./change-statement.ts";
import { CLAUSES } from "./clause-table.ts";
import { stored } from "./fixtures/pick-steps.ts";
import { linesIn, placeAt, sheetWith } from "./fixtures/sample-place.ts";
import { sentenceOf } from "./sentence.ts";

const SELL = "UPDATE tweets SET likes = likes - 1 WHERE id = $1 AND likes > 0";
const TWEETS = { box: "Tweets DB", name: "tweets" };

const sheetOf = (...labels: string[]) =>
  sheetWith(
    "Client->>Tweet service: post",
    ...labels.map((it) => `Tweet service->>Tweets DB: ${it}`),
  );
const lastOf = (...labels: string[]) => placeAt(sheetOf(...labels), -1);
const labelsIn = (text: string) =>
  linesIn(text)
    .slice(1)
    .map((it) => it.replace(/^.*?: /, ""));
const clauseFor = (name: string) => CLAUSES.find(({ attribute }) => attribute === name)!;

test.each([
  [SELL, "timeout", "1s", `${SELL}, with a timeout of 1s`],
  [
    `${SELL} -- never below 0`,
    "key",
    "row",
    `${SELL}, with a stored ID as idempotency key -- never below 0`,
  ],
  [`${SELL}, with a timeout of 1s`, "timeout", undefined, SELL],
  [
    "SELECT * FROM tweets WHERE id = ? FOR UPDATE",
    "guard",
    undefined,
    "SELECT * FROM tweets WHERE id = ?",
  ],
  [
    "SELECT t.id FROM tweets t JOIN users u ON u.id = t.author",
    "timeout",
    "1s",
    "SELECT t.id FROM tweets t JOIN users u ON u.id = t.author, with a timeout of 1s",
  ],
])("in %s, the clause %s changes nothing else", (label, name, value, expected) => {
  const applied = setClause(lastOf(label), clauseFor(name), value ? [[name, value]] : []);
  expect(labelsIn(stored(applied))).toEqual([expected]);
});

test.each([
  [SELL, "where", "+state = 'open'", `${SELL} AND state = 'open'`],
  [SELL, "where", "-id = $1", "UPDATE tweets SET likes = likes - 1 WHERE likes > 0"],
  [SELL, "set", "+seen = true", SELL.replace(" WHERE", ", seen = true WHERE")],
  [
    "UPDATE tweets SET a = 1 WHERE b<2 OR c BETWEEN 1 AND 3 RETURNING a",
    "where",
    "+id = ?",
    "UPDATE tweets SET a = 1 WHERE (b<2 OR c BETWEEN 1 AND 3) AND id = ? RETURNING a",
  ],
  [
    "SELECT * FROM tweets ORDER BY id LIMIT 5",
    "where",
    "+sent = false",
    "SELECT * FROM tweets WHERE sent = false ORDER BY id LIMIT 5",
  ],
  [
    "UPDATE tweets SET state = 'sent' WHERE state = 'new'",
    "where",
    "-state = 'new'",
    "UPDATE tweets SET state = 'sent'",
  ],
  [
    "INSERT INTO tweets (id, at) VALUES ($1, NOW()) ON CONFLICT DO NOTHING, with a timeout of 1s",
    "set",
    "+sent = false",
    "INSERT INTO tweets (id, at, sent) VALUES ($1, NOW(), false) ON CONFLICT DO NOTHING, with a timeout of 1s",
  ],
  [
    "update tweets set at to now + 10 min only if sent = false, with a timeout of 1s // why",
    "where",
    "+id = :id",
    "update tweets set at = now() + interval '10 minutes' where sent = false and id = :id, with a timeout of 1s // why",
  ],
] as const)("in %s, a change of %s (%s) keeps the rest", (label, name, change, expected) => {
  const place = lastOf(label);
  const old = sentenceOf(place).parts[0]![name];
  const tests = change.startsWith("+")
    ? [...old, readComparison(change.slice(1))]
    : old.filter((it) => !("text" in it && it.text === change.slice(1)));
  expect(labelsIn(stored(setValues(place, name, tests)))).toEqual([expected]);
});

test("a statement that has to be rewritten keeps its condition, and the user is told", () => {
  const label = "DELETE FROM tweets WHERE id = ? AND (likes < 1 OR age > 9)";
  const { result, notes } = setOperation(lastOf(label), { verb: "read", data: "tweets" });
  expect(inBrackets(result!.at.reading)).toBe("read tweets [if=likes < 1 OR age > 9, where=id:?]");
  expect(lineNotesText(notes)).toContain(`Replaces “${label}”`);
});

test("a note, a join and a split keep each statement", () => {
  const insert = "INSERT INTO outbox (event) VALUES ('liked')";
  expect(labelsIn(stored(setStepNote(lastOf(SELL), "hot")))).toEqual([`${SELL} // hot`]);
  const joined = joinPrevious(lastOf(SELL, insert)).result!;
  expect(labelsIn(joined.text)).toEqual([`${SELL} + ${insert}`]);
  expect(labelsIn(stored(splitPart({ ...joined, part: 1 })))).toEqual([SELL, insert]);
});

test("renaming, moving and removing data keeps the other words", () => {
  const text = sheetOf(`BEGIN#59; ${SELL}#59; DELETE FROM drafts#59; COMMIT // why`);
  expect(labelsIn(renameRow(text, TWEETS, "posts"))).toEqual(
    labelsIn(text).map((it) => it.replace("tweets", "posts")),
  );
  expect(labelsIn(removeRow(text, TWEETS))).toEqual([
    "BEGIN#59; DELETE FROM drafts#59; COMMIT // why",
  ]);
  expect(labelsIn(moveRow(sheetOf(`${SELL} + write drafts`), TWEETS, "Tweet cache"))).toEqual([
    "write drafts",
    SELL,
  ]);
});

test.each([
  ["DECR tweets:{id}", "DECR"],
  [SELL, "UPDATE"],
])("%s is shown as it was written, and not as an increment", (code, verb) => {
  const place = lastOf(`${code}, with a timeout of 1s`);
  expect(stepWords(place.at)).toEqual({ words: code, pairs: [["timeout", "1s"]], comment: "" });
  expect(sentenceOf(place).parts).toMatchObject([
    { shownVerb: verb, code: { text: code, clauses: ["with a timeout of 1s"] } },
  ]);
});
