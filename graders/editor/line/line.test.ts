import { expect, test } from "vitest";
import { meaningKey } from "../../designs/syntax/writer/meaning-key.ts";
import { placeAt, sheetFor, SHEET } from "../../fixtures/edited-sheet.ts";
import { inBrackets } from "../../fixtures/read-step.ts";
import { addJob } from "../edit/edit-steps.ts";
import { findTable, writeTable } from "../../designs/syntax/board/edit-tables.ts";
import { readBoard } from "../../designs/syntax/board/read-board.ts";
import { applyLine } from "./apply-line.ts";
import { lineNotesText } from "./line-notes.ts";
import { addColumn } from "./own-names.ts";
import { lineOf, lineText } from "./step-line.ts";

const BLANK = sheetFor("candidate");

test.each([
  ["write", "CAS on status", { guard: "state", column: "status" }],
  ["write", "NX EX 60", { guard: "unique", mode: "insert", ttl: "60s" }],
  ["write", "dedupe on request id", { key: "by:request_id" }],
  ["write", "5s TTL", { ttl: "5s" }],
  ["write", "but skip celebrities", { except: "largest" }],
  ["read", "FOR UPDATE", { guard: "lock" }],
  ["trip", "with a lock", { id: "uuid", guard: "lock" }],
  ["call", "2s timeout and no retries", { timeout: "2s", retries: "0" }],
  ["entry", "with a timeout of 1s", { timeout: "1s" }],
])("at the %s step, %s is a clause, after the line or in its place", (stepName, typed, stated) => {
  const place = placeAt(stepName);
  for (const line of [typed, `${lineText(place)} ${typed}`]) {
    const { result } = applyLine(line, place);
    expect(result?.at.text).toContain(typed);
    const { verb, data } = lineOf(place).parts[0]!;
    expect(lineOf(result!).parts).toMatchObject([
      { verb, data, attributes: new Map(Object.entries(stated)) },
    ]);
  }
});

test.each([
  ["write", "outbox", "write drivers + write outbox"],
  ["write", "don't use a lock", "write drivers unconditionally"],
  ["trip", "row lock", "write trips with a lock [id=uuid]"],
  ["deliver", "ack after commit", "deliver and ack after processing"],
])("at the %s step, %s is only offered", (stepName, typed, stored) => {
  const place = placeAt(stepName);
  expect(applyLine(typed, place).result).toBeUndefined();
  const picks = applyLine(typed, place).offers.map(({ line }) => applyLine(line, place).result);
  expect(picks.map((it) => it?.at.text)).toContainEqual(expect.stringContaining(stored));
});

test.each([
  ["never CAS", "never CAS"],
  ["no need for a lock", "no need for a lock"],
  ["do not skip celebrities", "do not skip celebrities"],
  ["write drivers [guard=magic]", "guard=magic"],
])("%s is neither applied nor read as a safeguard", (typed, fault) => {
  const { result, notes, offers } = applyLine(typed, placeAt("write"));
  expect(result).toBeUndefined();
  expect(lineNotesText(notes)).toContain(`“${fault}”`);
  for (const { line } of offers)
    expect(inBrackets(applyLine(line, placeAt("write")).result!.at.reading)).not.toMatch(
      /guard=(?!none)|largest/,
    );
});

test.each<[string | number, string, string, string[]]>([
  [2, "write audit", "read drivers\nAPI->>DB: write audit\n", ["new-data"]],
  [2, "API -> Kafka: publish", "read drivers\nAPI->>Kafka: publish\n", []],
  [
    2,
    "Pricing->>DB: read trips",
    "API->>Pricing: call // book\nPricing->>DB: read trips",
    ["new-box", "new-hop"],
  ],
  [2, "API -> Worker: get trips", "API->>Worker: get trips", []],
  [4, "reply", "API-->>Client: reply\nAPI->>Kafka", []],
  [
    "write",
    "write drivers + trips",
    "write drivers + write trips [id=uuid, guard=state, column=status]\nAPI->>Kafka",
    ["joined"],
  ],
  ["write", "without waiting, every 0.5s", "loop every 0.5s\n  API-)DB: write drivers", []],
  ["write", "in parallel", "and\n  API->>DB: write drivers", []],
  [
    "write",
    "with idempotency key requestKey",
    "{pickup, destination, requestKey}",
    ["new-parameter", "new-unique"],
  ],
  ["trip", "write trips with a UUID", "DB: write trips with a UUID\n", ["removed"]],
  ["trip", "with a UUID", "id=uuid", ["unchanged"]],
  ["write", "write drivers and save the trip in the same txn", "drivers + write trips", ["joined"]],
  ["send", "Kafka -> Worker: deliver", "Worker: deliver\nKafka-)Worker: deliver", []],
  ["entry", "hold", "Client->>API: hold", []],
  [2, "on failure, call Stripe", "opt failure", ["new-hop", "new-hop"]],
])("at %s, %s changes the sheet and reports its side effects", (step, typed, written, rules) => {
  const { result, notes } = applyLine(typed, placeAt(step));
  expect(result?.text).toContain(written);
  expect(notes.map(({ rule }) => rule)).toEqual(rules);
});

test("ignored words are listed, and stay where they were typed", () => {
  const { result, ignored } = applyLine("expire after 30s so no lock stays", placeAt("write"));
  expect(ignored).toEqual(["so no lock stays"]);
  expect(applyLine("with a UUID", result!).result?.at.text).toBe(
    "write drivers, expire after 30s so no lock stays, with a UUID",
  );
});

test("a pick may be several steps", () => {
  const place = placeAt("write");
  const { offers } = applyLine("write drivers; insert into audit", place);
  const [together, apart] = offers.map(({ line }) => applyLine(line, place).result?.text);
  expect(together).toContain("API->>DB: write drivers#59; insert into audit, in one transaction");
  expect(apart).toContain("API->>DB: write drivers\nAPI->>DB: insert into audit\n");
});

test("words that would hide the data from the grader become a comment", () => {
  const [own, place] = ["nearest 10 drivers within 3 km by geohash", placeAt("read")];
  expect(applyLine(`read drivers ${own}`, place).result?.at.text).toBe(`read drivers // ${own}`);
});

test("a job's first step sets its interval", () => {
  const withJob = addJob(SHEET);
  const place = { ...placeAt(0), text: withJob, diagram: readBoard(withJob).diagrams.at(-1)! };
  expect(applyLine("Worker -> DB: read trips every 1m", place).result?.text).toContain(
    "loop every 60s\n    Worker->>DB: read trips every 1m\n",
  );
});

test.each([
  "seats(id pk, name varchar(20))",
  "seats: id pk, name",
  "CREATE TABLE seats (\n  id int primary key,\n  name text\n);",
  "seats\n- id pk\n- name",
])("%j takes a new column and a unique key", (table) => {
  const longer = addColumn(writeTable(BLANK, undefined, table)!.text, "seats", "owner", false);
  expect(findTable(addColumn(longer, "seats", "name", true), "seats")?.columns).toMatchObject([
    { name: "id" },
    { name: "name", isUnique: true },
    { name: "owner" },
  ]);
});

test("every step of an answer is read back from its line", () => {
  const answer = sheetFor("answers");
  const places = readBoard(answer).diagrams.flatMap((diagram) =>
    diagram.steps.map((at) => ({ ...placeAt(0), text: answer, diagram, at })),
  );
  expect(places.length).toBeGreaterThan(20);
  expect(places.map((it) => meaningKey(lineOf(applyLine(lineText(it), it).result!)))).toEqual(
    places.map((it) => meaningKey(lineOf(it))),
  );
});

test.each([
  ["call", "timeout half a second", "[timeout=0.5 second]"],
  ["call", "timeout 1,500 ms", "[timeout=1500 ms]"],
  ["write", "TTL half an hour", "[ttl=0.5 hour]"],
  ["write", "with a TTL of 1 min 30 s", "[ttl=1 min 30 s]"],
  ["write", "1 min 30 s TTL", "[ttl=1 min 30 s]"],
  ["write", "TTL 1h30m", "[ttl=1h30m]"],
])("at %s, the amount in %s is read as %s", (stepName, typed, stored) => {
  expect(inBrackets(applyLine(typed, placeAt(stepName)).result!.at.reading)).toContain(stored);
});

test("a write that joins a transaction no longer commits by itself", () => {
  const apart = applyLine("write trips in its own transaction", placeAt("trip")).result!;
  const { result } = applyLine("write drivers + trips", { ...apart, at: apart.diagram.steps[2]! });
  expect(result?.at.text).toBe("write drivers + write trips");
});
