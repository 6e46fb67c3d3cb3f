import { expect, test } from "vitest";
import { placeAt, SHEET } from "../../fixtures/edited-sheet.ts";
import { inBrackets } from "../../fixtures/read-step.ts";
import { rowsIn } from "../edit/board-contents.ts";
import { addBox } from "../edit/edit-boxes.ts";
import { addRows, renameRow } from "../edit/edit-rows.ts";
import { readBoard } from "../../designs/syntax/board/read-board.ts";
import { applyLine } from "./apply-line.ts";
import { lineNotesText } from "./line-notes.ts";
import { lineText } from "./step-line.ts";

const CHAT = "Chat Server (WebSocket)";
const withBoxes = addBox(addBox(SHEET, "Redis", "cache"), CHAT, "service");
const sheet = addRows(addRows(withBoxes, "Redis", ["links"]), "DB", ["seats", "members"]);
const withWrite = (label: string): string => sheet.replace("API->>DB: write drivers", label);

test.each([
  ["API -> Redis: SET link:{key} NX EX 60", ["API", "Redis", "SET link:{key} NX EX 60"]],
  ["GET link:{key}", ["API", "Redis", "GET link:{key}"]],
  ["Check cache", ["API", "Redis", "read links // Check cache"]],
  [
    "UPDATE seats SET state='taken' WHERE seat_id='9C';",
    ["API", "DB", "UPDATE seats SET state='taken' WHERE seat_id='9C'#59;"],
  ],
  ["SELECT data->>'name' FROM members", ["API", "DB", "SELECT data->>'name' FROM members"]],
  ["Chat Server reads members", [CHAT, "DB", "reads members"]],
  ["the worker increments drivers in DB", ["Worker", "DB", "increments drivers in DB"]],
  ["publish to Kafka", ["API", "Kafka", "publish to Kafka"]],
])("the new step %s has one reading", (typed, [from, to, text]) => {
  expect(applyLine(typed, placeAt(2, sheet)).result?.at).toMatchObject({ from, to, text });
});

test.each<[string | number, string, string]>([
  [2, "Hold seats", "“Hold seats”"],
  ["write", "Hold seats", "“Hold seats”"],
  [2, "Matcher reads members", "“Matcher” is not a box"],
  [2, "write audit", "Which box gets “write audit”"],
  [2, "API -> Redis: frobnicate", "“frobnicate”"],
  ["call", "retry on 503", "“retry on 503”"],
  ["call", "with backoff", "backoff”"],
  ["write", "with a TTL of <duration>", "<duration>"],
])("at %s, %s is refused by the words at fault", (step, typed, fault) => {
  const { result, notes } = applyLine(typed, placeAt(step, sheet));
  expect(result).toBeUndefined();
  expect(lineNotesText(notes)).toContain(fault);
});

test.each([
  [
    "DB: SELECT * FROM seats WHERE id = ? FOR UPDATE",
    "SELECT * FROM seats WHERE id = ?",
    "read seats [where=id:?]",
  ],
  ["DB: read seats [guard=lock] the hot row", "SELECT id, holder FROM seats", "read seats"],
  ["DB: write seats with a lock, with a UUID", "write seats for the buyer", "write seats"],
  ["Redis: SET links:{key} {url} NX", "SET links:{key} {url}", "write links"],
  [
    "Redis: write links [guard=unique]",
    "SET links:{key} {longUrl} EX 3600",
    "write links [ttl=3600s]",
  ],
  ["Kafka: publish Booked, acks=all", "publish Paid", "send"],
  ["Kafka: SeatBooked, acks=all", "SeatReleased", "send"],
])("retyping “%s” as “%s” replaces the whole step", (old, typed, meaning) => {
  const place = placeAt("write", withWrite(`API->>${old}`));
  const { at } = applyLine(typed, place).result!;
  expect([at.text, inBrackets(at.reading)]).toEqual([typed, meaning]);
});

test("what a step's arrow and block say is shown after its label, and is not stored in it", () => {
  const place = placeAt("write", withWrite("opt miss\nAPI-)DB: DELETE FROM seats#59;\nend"));
  expect(lineText(place)).toBe("DELETE FROM seats, without waiting, only on a miss;");
  expect(applyLine(lineText(place).replace("seats", "members"), place).result?.text).toContain(
    "opt miss\nAPI-)DB: DELETE FROM members#59;\nend",
  );
});

test("a comparison is no number of retries", () => {
  const { result } = applyLine("update drivers where attempts<5", placeAt("write", sheet));
  const { attributes } = result!.at.reading.parts[0]!;
  expect([attributes.get("if"), attributes.has("retries")]).toEqual(["attempts < 5", false]);
});

test("if several boxes fit, each is offered", () => {
  const place = placeAt(2, addBox(sheet, "Chat Server (HTTP)", "service"));
  const { result, offers } = applyLine("Chat Server reads members", place);
  expect(result).toBeUndefined();
  const callers = offers.map(({ line }) => applyLine(line, place).result?.at.from);
  expect(callers).toEqual([CHAT, "Chat Server (HTTP)"]);
});

test("a new box is shown with its kind", () => {
  const { notes } = applyLine("Pricing -> DB: read seats", placeAt(2, sheet));
  expect(lineNotesText(notes)).toContain("Adds the box Pricing, of the kind service.");
});

test.each([
  "update drivers set status = 'busy' where status = 'free'",
  "update drivers set status = 'busy' where status = 'free', and stop if no row changed",
  "write drivers after 10s",
  "write drivers except for the largest accounts",
  'write drivers if "the rider has paid"',
])("%s is stored and shown as typed", (typed) => {
  const result = applyLine(typed, placeAt("write", sheet)).result!;
  expect(result.at.text).toBe(typed);
  expect(lineText(result)).toBe(typed);
});

test("the block for the biggest accounts is shown as a clause, which an edit can keep or change", () => {
  const block = "opt [] except for the biggest accounts";
  const place = placeAt("write", withWrite(`${block}\nAPI->>DB: write drivers\nend`));
  expect(lineText(place)).toBe("write drivers except for the largest accounts");
  expect(applyLine("with a lock", place).result?.text).toContain(
    `${block}\nAPI->>DB: write drivers with a lock\nend`,
  );
  const { text, at } = applyLine("for every account", place).result!;
  expect([text.includes(block), at.text]).toEqual([false, "write drivers for every account"]);
});

test("a typed interval replaces the one that the step has", () => {
  const place = placeAt("write", withWrite("loop every 5s\nAPI->>DB: write drivers\nend"));
  expect(lineText(place)).toBe("write drivers, every 5s");
  expect(lineText(applyLine("every 10s", place).result!)).toBe("write drivers, every 10s");
});

test("a worksheet's SQL is shown and edited in its own words", () => {
  const text = withWrite("API->>DB: INSERT INTO offers, only on a miss");
  expect(rowsIn(readBoard(text), "DB")).toContain("offers");
  expect(lineText(placeAt("write", text))).toBe("INSERT INTO offers, only on a miss");
  expect(applyLine("with a lock", placeAt("read", text)).result?.text).toContain("INSERT INTO");
  expect(applyLine("with a UUID", placeAt("write", text)).result?.text).toContain(
    "API->>DB: INSERT INTO offers, only on a miss, with a UUID\n",
  );
  const renamed = renameRow(text, { box: "DB", name: "offers" }, "bids");
  expect(lineText(placeAt("write", renamed))).toBe("INSERT INTO bids, only on a miss");
});

test("a stored label with an ambiguity is shown as written, and asked about when it is edited", () => {
  const place = placeAt("write", withWrite("API->>DB: Hold seats"));
  expect(lineText(place)).toBe("Hold seats");
  const { offers } = applyLine("Hold seats with a lock", place);
  expect(offers.map(({ label }) => label)).toContain("write seats with a lock");
});

test.each(["write drivers; write outbox", "write drivers and write outbox"])(
  "a rename does not make %s a transaction",
  (label) => {
    const text = withWrite(`API->>DB: ${label}`);
    const renamed = renameRow(text, { box: "DB", name: "drivers" }, "cabs");
    expect(placeAt("write", renamed).at).toMatchObject({
      reading: { ambiguities: [{ about: "transaction" }] },
    });
  },
);

test("an arrow in a comment names no boxes", () => {
  const { result, notes } = applyLine("with a lock // free -> busy: once", placeAt("write"));
  expect(result?.at).toMatchObject({
    to: "DB",
    text: "write drivers with a lock // free -> busy: once",
  });
  expect(notes).toEqual([]);
});

test.each([
  ["update drivers where status = 'free'", "where city = 'Oslo'", "where status = 'free'"],
  [
    "update drivers set status = 'busy', city = ?",
    "update drivers set city = ?",
    "set status = 'busy'",
  ],
  ["update drivers where seats > 0", "update drivers", 'if "seats > 0"'],
])("at %s, %s says that it removes %s", (label, typed, removed) => {
  const { notes } = applyLine(typed, placeAt("write", withWrite(`API->>DB: ${label}`)));
  expect(notes).toEqual([{ rule: "removed", params: { name: removed } }]);
});

test("a write that moves into a transaction keeps its comment", () => {
  const place = placeAt("write", sheet.replace("column=status]", "column=status] for the receipt"));
  expect(applyLine("write drivers + write trips", place).result?.at.text).toMatch(
    /\+ write trips \[.+\] \/\/ for the receipt$/,
  );
});

test("a Redis key that the board spells differently is not called removed", () => {
  const place = placeAt("write", withWrite("API->>Redis: SET link:{key} NX"));
  const { result, notes } = applyLine("insert link only if absent", place);
  expect([result?.at.text, notes]).toEqual(["insert link only if absent", []]);
});

test("a clause after an unclear label does not hide what is unclear", () => {
  const label = "INSERT INTO drivers; INSERT INTO outbox";
  const place = placeAt("write", withWrite(`API->>DB: ${label}`));
  const { notes, offers } = applyLine(`${label}, with a UUID`, place);
  expect(notes).toMatchObject([{ params: { about: "transaction" } }]);
  expect(applyLine(offers[0]!.line, place).result?.at.text).toMatch(
    /drivers.+outbox, with a UUID, in one transaction$/,
  );
});
