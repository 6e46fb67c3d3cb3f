import fc from "fast-check";
import { expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../../fixtures/round-sheets.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import { inverseOf, withEntries } from "../sheet-entries.ts";
import { findEntries } from "./find-entries.ts";

const SHEET = shortenerSheet();
const PIECES = [
  ["urls(", "tags(", "id pk", "name", ", ", ")", "{", "}", " and ", ". ", "; ", "\n", " "],
  ["POST /urls ", "GET /{key}", " -> 201", " takes ", "index on ", "CREATE TABLE "],
  ["MySQL ", "3 shards", "two replicas", " partitioned by key", "```", "| ", "## API", "$&"],
].flat();

test.each(["dataModel", "api", "highLevel"] as const)(
  "whatever is said about %s, its entries can be taken back",
  (id) => {
    const session = newSession({}, SHORTENER);
    session.apply({ at: 0, kind: "section", id });
    const message = fc.array(fc.constantFrom(...PIECES), {
      minLength: 3,
      maxLength: 14,
      size: "max",
    });
    const tidy = (sheet: string): string => sheet.replace(/`{3,}/g, "```").replace(/ +/g, " ");
    let placed = 0;
    fc.assert(
      fc.property(message, (pieces) => {
        const entries = findEntries(session, pieces.join("").trim(), SHEET).filter(
          (it) => it.text !== it.replaces,
        );
        placed += entries.length;
        expect(tidy(withEntries(withEntries(SHEET, entries), inverseOf(entries)))).toBe(
          tidy(SHEET),
        );
      }),
      { seed: 85, numRuns: 150 },
    );
    expect(placed).toBeGreaterThan(0);
  },
);
