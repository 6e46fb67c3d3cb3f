import { expect, test } from "vitest";
import { grade, HALF, share } from "../../../../graders/fixtures/sample-shares.ts";
import { compareShares } from "../../../../graders/study/group/ranking/compare-shares.ts";
import { compareCsv } from "./compare-csv.ts";
import { compareText } from "./compare-text.ts";

const groupOf = (shares: Parameters<typeof compareShares>[0]) => ({
  ...compareShares(shares, new Map()),
  designs: [],
  mocks: [],
  week: [],
  regraded: [],
  uncheckedSources: 0,
  sameMembers: [],
  leftOut: [],
});

test("the properties of forty members take a line each", () => {
  const shares = Array.from({ length: 40 }, (_, i) => share(`m${i + 10}`, grade(HALF)));
  const text = compareText(groupOf(shares), { color: false, columns: 80 }, true);
  expect(text).toContain(
    "evicts: holds for 40 of 40\nkeeps: holds for 0 of 40; fails for m10, m11, m12 and 37 more\n",
  );
});

test("CSV starts with a byte order mark and quotes every text", () => {
  expect(compareCsv(groupOf([share("Zoë;=1+1", grade())]))).toMatch(
    /^\uFEFFkata,.*\r\n"lru-cache",.*,1,"Zoë;=1\+1",100,/,
  );
});
