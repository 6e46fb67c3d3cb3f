import { expect, test } from "vitest";
import { SHEET } from "../../../fixtures/edited-sheet.ts";
import { drawPath } from "./draw-path.ts";

function redraw(step: string, sheet = SHEET): ReturnType<typeof drawPath> {
  const steps = ["Client->>API: book", step];
  return drawPath(sheet, { request: "book", steps, quote: "as I said" });
}

test("keeping a step's attributes does not make two writes a transaction", () => {
  const { sheet, lost } = redraw("API->>DB: write trips and write outbox");
  expect(sheet).toContain("API->>DB: write trips and write outbox\n");
  expect(lost).toContain("id=uuid");
});

test("a plain call that gets its attributes back says only once when it runs", () => {
  const before = SHEET.replace("API->>DB: write drivers", "API->>Worker: match [timeout=1s]");
  expect(redraw("API->>Worker: match, without waiting", before).sheet).toContain(
    "API->>Worker: match, without waiting [timeout=1s]",
  );
});

test.each([
  "insert drivers // as a new row",
  "INSERT INTO drivers (id, city) VALUES (?, ?)",
  "SELECT * FROM drivers WHERE id = ?",
])("%s needs only the quote of its path", (label) => {
  expect(redraw(`API->>DB: ${label}`).sheet).toContain(label);
});

test.each([
  ["write drivers as an insert", "mode=insert"],
  ["write drivers [mode=insert]", "mode=insert"],
  ["SELECT * FROM drivers WHERE id = ? FOR UPDATE", "guard=lock"],
  ["UPDATE drivers SET city = ? WHERE status = 'free'", "where=status:free"],
])("%s needs a quote for %s", (label, attribute) => {
  expect(() => redraw(`API->>DB: ${label}`)).toThrow(`gains ${attribute} without`);
});
