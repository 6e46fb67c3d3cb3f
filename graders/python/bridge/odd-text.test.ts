import { expect, test } from "vitest";
import { OddText } from "./odd-text.ts";

test.each([
  [{ sortsText: true }, ["😀", "\uff21"], "", true],
  [{ sortsText: true }, ["😀", "€"], "", false],
  [{}, ["😀", "\uff21"], "", false],
  [{ splitsText: true }, ["a\ufeffb"], "", true],
  [{ splitsText: true }, ["a\u2003b"], "", false],
  [{}, ["\ud83d"], "UnicodeEncodeError", true],
  [{}, ["\ud83d"], "KeyError", false],
  [{}, ["😀"], "UnicodeEncodeError", false],
] as const)(
  "with %j, the text %j and the exception %j, a failure is excused: %s",
  (uses, texts, raised, expected) => {
    const run = new OddText(uses);
    for (const text of texts) run.notePassed(text, true);
    run.noteRaised(raised);
    expect(run.isExcuse).toBe(expected);
  },
);
