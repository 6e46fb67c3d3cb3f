import { expect, test } from "vitest";
import { placeAt, SHEET } from "../../fixtures/edited-sheet.ts";
import { sentenceOf } from "./sentence.ts";

/** The sentence of the step that starts with `start`, among lines that replace the sheet's write. */
function sentenceIn(lines: string, start: string) {
  const { text, subject, diagram } = placeAt(0, SHEET.replace("API->>DB: write drivers", lines));
  const at = diagram.steps.find((it) => it.text.startsWith(start))!;
  return sentenceOf({ text, subject, diagram, at });
}

const clausesIn = (lines: string, start: string) =>
  sentenceIn(lines, start).parts[0]!.clauses.flatMap(({ text }) => text ?? []);

test("ROLLBACK has no slots, so that it is shown as written", () => {
  expect(sentenceIn("API->>DB: ROLLBACK", "ROLLBACK").parts).toEqual([]);
});

test("a condition is shown, and not the guard that follows from it", () => {
  const line = "API->>DB: UPDATE drivers SET n = n - 1 WHERE n > 0";
  expect(clausesIn(line, "UPDATE")).toEqual([]);
  expect(sentenceIn(line, "UPDATE").parts[0]!.where).toMatchObject([{ text: "n > 0" }]);
});

test.each([
  ["else free", []],
  ["", ["after the reply"]],
])("a reply comes before a step only in its own branch: %j", (between, expected) => {
  const caller = /(\w+)->>API:/.exec(SHEET)![1];
  const lines = `alt taken\nAPI-->>${caller}: 409\n${between}\nAPI->>DB: delete drivers\nend`;
  expect(clausesIn(lines, "delete").filter((it) => it.includes("reply"))).toEqual(expected);
});
