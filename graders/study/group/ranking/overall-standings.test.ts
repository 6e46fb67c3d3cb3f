import { expect, test } from "vitest";
import { grade, HALF, share } from "../../../fixtures/sample-shares.ts";
import type { Share } from "../files/share.ts";
import { compareShares } from "./compare-shares.ts";
import { overallStandings } from "./overall-standings.ts";
import type { DesignComparison } from "./rank-designs.ts";

function overall(shares: Share[], designs = [] as object[]) {
  const tables = { ...compareShares(shares, new Map()), mocks: [] };
  const ofDesigns = [{ standings: designs }] as unknown as DesignComparison[];
  return overallStandings(shares, { ...tables, designs: ofDesigns }).map(
    (it) =>
      `${it.place} ${it.member}: ${it.katasSolved}+${it.designsPassed} ${it.points} ${it.wins}`,
  );
}

test("finished tasks come first, then their points, then wins", () => {
  const shares = [
    share("ada", grade({ hints: 1 })),
    share("bob", grade()),
    share("cy", grade(HALF)),
    share("dee", grade({ hints: 2 })),
    share("eve"),
  ];
  const designs = [
    { member: "cy", place: 1, passes: true, points: 80 },
    { member: "dee", place: 2, passes: true, points: 60 },
    { member: "ada", place: 3, passes: false, points: 55 },
    { member: "eve", place: undefined, passes: true, points: 100 },
  ];
  expect(overall(shares, designs)).toEqual([
    "1 dee: 1+1 160 0",
    "2 bob: 1+0 100 1",
    "3 ada: 1+0 100 0",
    "4 cy: 0+1 80 1",
    "5 eve: 0+0 0 0",
  ]);
});

test("giving up counts for nothing, and a table that nobody else entered is no win", () => {
  const shares = [
    share("ada", grade({ kata: "trie" })),
    share("bob", grade({ gaveUp: true }), grade({ kata: "heap", gaveUp: true })),
  ];
  expect(overall(shares)).toEqual(["1 ada: 1+0 100 0", "2 bob: 0+0 0 0"]);
});

test("a copy of our answer is no pass, and takes nobody's win", () => {
  const designs = [
    { member: "ada", place: 1, passes: true, points: 100, isOurAnswer: true },
    { member: "bob", place: 2, passes: true, points: 80 },
    { member: "cy", place: 3, passes: false, points: 50 },
  ];
  expect(overall([share("ada"), share("bob"), share("cy")], designs)).toEqual([
    "1 bob: 0+1 80 1",
    "2 ada: 0+0 0 0",
    "2 cy: 0+0 0 0",
  ]);
});

test("a kata counts once, and stays solved after a failing grade by a newer spec", () => {
  const [older, oldest] = [grade({ specHash: "b" }), grade({ specHash: "c" })];
  expect(overall([share("ada", grade(HALF), older, oldest)])).toEqual(["1 ada: 1+0 100 0"]);
});
