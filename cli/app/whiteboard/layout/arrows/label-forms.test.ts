import { expect, test } from "vitest";
import { wordedForms } from "./label-forms.ts";

const kindsFor = (text: string): string[] =>
  wordedForms([{ badge: "1", text, time: "" }]).map(({ kind }) => kind);

test("a long label wraps, and a very long label has no words", () => {
  expect(kindsFor("read posts")).toEqual(["timed", "worded", "wrapped"]);
  expect(kindsFor("write posts + write outbox + write timelines")).toEqual(["wrapped"]);
  expect(kindsFor("write posts + ".repeat(10))).toEqual([]);
});
