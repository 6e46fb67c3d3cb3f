import { expect, test } from "vitest";
import { grade, HALF, share } from "../../../../graders/fixtures/sample-shares.ts";
import { compareShares } from "../../../../graders/study/group/compare-shares.ts";
import { compareCsv, compareText } from "./compare-text.ts";

test("the properties of forty members take a line each", () => {
  const shares = Array.from({ length: 40 }, (_, i) => share(`m${i + 10}`, grade(HALF)));
  const text = compareText(
    compareShares(shares, new Map()),
    undefined,
    { color: false, columns: 80 },
    true,
  );
  expect(text).toContain(
    "evicts: holds for 40 of 40\nkeeps: holds for 0 of 40; fails for m10, m11, m12 and 37 more\n",
  );
});

test("CSV starts with a byte order mark and quotes every text", () => {
  expect(compareCsv(compareShares([share("Zoë;=1+1", grade())], new Map()))).toMatch(
    /^\uFEFFkata,.*\r\n"lru-cache",.*,1,"Zoë;=1\+1",100,/,
  );
});
