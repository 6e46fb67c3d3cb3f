import fc from "fast-check";
import { expect, test } from "vitest";
import { grade, HALF, share, SPEC } from "../../../fixtures/sample-shares.ts";
import type { InstalledSpecs } from "../../../records/history/installed-specs.ts";
import { compareShares } from "./compare-shares.ts";
import { contentOf, type Share, shareOf } from "../files/share.ts";
import type { SharedGrade } from "../files/share-file.ts";

function specs(...hashes: string[]): InstalledSpecs {
  const versions = hashes.map((specHash) => ({ specHash, reference: "0123456789ab" }));
  return new Map([["lru-cache", versions]]);
}

function places(shares: readonly Share[], installed: InstalledSpecs = new Map()): string[] {
  return compareShares(shares, installed).katas.flatMap(({ standings }) =>
    standings.map(({ member, place }) => `${member} ${place ?? "-"}`),
  );
}

test("points first, then the budget ratio, then hints, then minutes", () => {
  const ratio = (value: number): SharedGrade["budgets"] => [
    { id: "get", kind: "time", outcome: "within", ratio: value },
  ];
  const shares = [
    share("slow", grade({ budgets: ratio(2) })),
    share("half", grade(HALF)),
    share("hinted", grade({ hints: 1, minutes: 5 })),
    share("late", grade({ minutes: 60 })),
    share("best", grade({ minutes: 20 })),
  ];
  expect(places(shares)).toEqual(["best 1", "late 2", "hinted 3", "slow 4", "half 5"]);
});

test("grades that differ only by noise share a place, and the next place is skipped", () => {
  const near: SharedGrade["budgets"] = [
    { id: "get", kind: "time", outcome: "within", ratio: 1.04 },
  ];
  const shares = [
    share("a", grade()),
    share("b", grade({ budgets: near })),
    share("c", grade(HALF)),
  ];
  expect(places(shares)).toEqual(["a 1", "b 1", "c 3"]);
});

test("the ratio is the geometric mean: 0.5x and 2x are as good as 1x", () => {
  const budgets = [0.5, 2].map((ratio, index) => {
    return { id: `b${index}`, kind: "time", outcome: "within", ratio } as const;
  });
  expect(places([share("a", grade()), share("b", grade({ budgets }))])).toEqual(["a 1", "b 1"]);
});

test("grades from another spec are shown but not ranked; the installed spec takes priority", () => {
  const other = "cccccccccccc";
  const shares = [
    share("old", grade({ specHash: other })),
    share("older", grade({ specHash: other })),
    share("new", grade(HALF)),
  ];
  expect(places(shares, specs(SPEC))).toEqual(["new 1", "old -", "older -"]);
  expect(places(shares)).toEqual(["old 1", "older 1", "new -"]);
});

test("grades from equivalent specs are ranked together", () => {
  const shares = [
    share("released", grade({ points: 90 })),
    share("today", grade({ specHash: "cccccccccccc" })),
    share("other", grade({ specHash: "dddddddddddd" })),
  ];
  const installed = specs(SPEC, "cccccccccccc");
  expect(places(shares, installed)).toEqual(["today 1", "released 2", "other -"]);
  expect(compareShares(shares, installed).katas[0]?.specHash).toBe(SPEC);
});

test("ratios to different references do not affect the order", () => {
  const fast: SharedGrade["budgets"] = [{ id: "get", kind: "time", outcome: "within", ratio: 0.5 }];
  const shares = [
    share("hinted", grade({ hints: 1, budgets: fast, referenceHash: "eeeeeeeeeeee" })),
    share("slow", grade({ referenceHash: "ffffffffffff" })),
  ];
  expect(places(shares)).toEqual(["slow 1", "hinted 2"]);
  expect(compareShares(shares, new Map()).katas[0]?.ranksRatios).toBe(false);
  const known = [share("hinted", { ...shares[0]!.grades[0]!, referenceHash: "ffffffffffff" })];
  expect(places([...known, ...shares.slice(1)])).toEqual(["hinted 1", "slow 2"]);
});

test("a member without a measured ratio or minutes comes after one with them", () => {
  const { minutes: _, ...timeless } = grade();
  const shares = [
    share("no-minutes", timeless),
    share("no-ratio", grade({ budgets: [] })),
    share("all", grade()),
  ];
  expect(places(shares)).toEqual(["all 1", "no-minutes 2", "no-ratio 3"]);
});

test.each([
  ["honest", grade(), undefined],
  ["honest half", grade(HALF), undefined],
  [
    "forged points",
    grade({ ...HALF, points: 100 }),
    "claims 100 points, but its properties and budgets add up to 35",
  ],
  ["forged pass", grade({ ...HALF, verdict: "passed" }), "claims a pass with 35 points"],
])("%s", (_, claimed, doubt) => {
  const { katas } = compareShares([share("m", claimed)], new Map());
  expect(katas[0]?.standings[0]?.doubt).toBe(doubt);
});

test("identical code shares a place, and a suspicious claim comes last", () => {
  const timed = (attemptHash: string, ratio: number) =>
    grade({ attemptHash, budgets: [{ id: "get", kind: "time", outcome: "within", ratio }] });
  expect(
    places([
      share("ada", timed("a", 1)),
      share("bob", timed("b", 2)),
      share("cy", timed("a", 4)),
      share("eve", grade({ ...HALF, points: 100 })),
      share("fay", grade(HALF)),
    ]),
  ).toEqual(["ada 1", "cy 1", "bob 3", "fay 4", "eve 5"]);
});

test.each([
  [10, 93, "within", true, false],
  [10, 63, "over", false, false],
  [10, 93, "over", false, true],
  [50, 65, "within", false, true],
] as const)(
  "failures of weight %d, %d points, a budget %s: solved %s, in doubt %s",
  (weight, points, outcome, solved, isInDoubt) => {
    const claim = grade({
      verdict: "failed",
      points,
      properties: [
        { id: "evicts", points: 100 - weight, held: true },
        { id: "validates", points: weight, held: false },
      ],
      budgets: [{ id: "get", kind: "time", outcome }],
    });
    const standing = compareShares([share("ada", claim)], new Map()).katas[0]?.standings[0];
    expect([standing?.solved, standing?.doubt !== undefined]).toEqual([solved, isInDoubt]);
  },
);

const at = (ratio: number, changes = {}) =>
  grade({ budgets: [{ id: "get", kind: "time", outcome: "within", ratio }], ...changes });

test("the ratios that one program measured on a busy machine tie, and hints decide", () => {
  expect(places([share("a", at(1.16)), share("b", at(0.81)), share("c", at(2))])).toEqual([
    "a 1",
    "b 1",
    "c 3",
  ]);
  expect(places([share("a", at(1.16)), share("b", at(0.81, { hints: 1 }))])).toEqual([
    "a 1",
    "b 2",
  ]);
});

test("a measurement that knows itself to be noisy ties more widely", () => {
  const noisy = at(1.94, { timeNoise: 2.1 });
  const exact = at(1.94, { timeNoise: 1.05 });
  expect(places([share("a", at(0.89)), share("b", noisy)])).toEqual(["a 1", "b 1"]);
  expect(places([share("a", at(0.89)), share("b", exact)])).toEqual(["a 1", "b 2"]);
  expect(places([share("a", at(1)), share("b", at(4, { timeNoise: 100 }))])).toEqual([
    "a 1",
    "b 2",
  ]);
});

test("two ratios within the noise always tie, and a slower one never wins, whoever else takes part", () => {
  const ratios = fc.array(fc.double({ min: 0.1, max: 10, noNaN: true }), { maxLength: 8 });
  fc.assert(
    fc.property(ratios, (all) => {
      const { katas } = compareShares(
        all.map((it, i) => share(`m${i}`, at(it))),
        new Map(),
      );
      const rows = (katas[0]?.standings ?? []).map(
        (it) => [it.grade.budgets[0]!.ratio!, it.place!] as const,
      );
      const pairs = rows.flatMap((one) =>
        rows.filter(([it]) => it >= one[0]).map((it) => [...one, ...it] as const),
      );
      const unfair = pairs.filter(([ratio, place, slower, slowerPlace]) =>
        slower < ratio * 1.49 ? slowerPlace !== place : slowerPlace < place,
      );
      expect(unfair).toEqual([]);
    }),
    { seed: 1, numRuns: 200 },
  );
});

const UNMEASURED = {
  inBrowser: true,
  points: 70,
  budgets: [{ id: "get", kind: "time", outcome: "not-run" }],
} satisfies Parameters<typeof grade>[0];

test("a kata solved in a browser stands below one solved in a terminal, and above any that fails", () => {
  const tooSlow = grade({
    verdict: "failed",
    points: 85,
    budgets: [
      { id: "get", kind: "time", outcome: "within", ratio: 1 },
      { id: "put", kind: "time", outcome: "over", ratio: 90 },
    ],
  });
  const shares = [
    share("failsInTab", grade({ ...HALF, inBrowser: true, hints: 1 })),
    share("fails", grade(HALF)),
    share("slow", tooSlow),
    share("tab", grade(UNMEASURED)),
    share("terminal", grade({ hints: 3 })),
  ];
  expect(places(shares)).toEqual(["terminal 1", "tab 2", "slow 3", "fails 4", "failsInTab 5"]);
});

test("a browser's word that a kata is solved counts only if its properties allow that", () => {
  const failing = (weight: number) =>
    grade({
      ...UNMEASURED,
      isSolvedInBrowser: true,
      points: 35,
      properties: [
        { id: "evicts", points: 100 - weight, held: true },
        { id: "validates", points: weight, held: false },
      ],
    });
  const { katas } = compareShares([share("a", failing(10)), share("b", failing(50))], new Map());
  expect(katas[0]?.standings.map(({ solved }) => solved)).toEqual([true, false]);
});

test("a member's code is not hashed again for every rival", () => {
  const readsAmong = (rivalCount: number): number => {
    let reads = 0;
    const counted = Object.defineProperty(grade(), "source", { get: () => void reads++ });
    const rivals = Array.from({ length: rivalCount }, (_, at) => share(`m${at}`, grade()));
    compareShares([{ ...share("ada"), grades: [counted] }, ...rivals], new Map());
    return reads;
  };
  expect(readsAmong(1)).toBeGreaterThan(0);
  expect(readsAmong(20)).toBe(readsAmong(1));
});

test("speed counts among Python grades, but not across languages", () => {
  const budgets: SharedGrade["budgets"] = [
    { id: "get", kind: "time", outcome: "within", ratio: 3 },
  ];
  const slow = shareOf(contentOf(share("slow", grade({ budgets, language: "python" }))), "");
  expect(places([slow, share("fast", grade({ language: "python" }))])).toEqual([
    "fast 1",
    "slow 2",
  ]);
  expect(places([slow, share("fast", grade())])).toEqual(["fast 1", "slow 1"]);
});

test("members with identical code are named, unless it earns nothing", () => {
  const shares = [
    ...["ada", "bob"].map((name) => share(name, grade({ attemptHash: "same" }))),
    ...["cy", "di"].map((name) => share(name, grade({ attemptHash: "stub", points: 0 }))),
    share("ed", grade()),
  ];
  expect(compareShares(shares, new Map()).katas[0]?.identical).toEqual([["ada", "bob"]]);
});

test("new Python tests leave older Python grades unranked, and keep both languages in one ranking", () => {
  const installed = new Map([
    ["lru-cache", [{ specHash: SPEC, reference: undefined, pythonSpecVersion: 2 }]],
  ]);
  const shares = [
    share("old", grade({ language: "python" })),
    share("python", grade({ language: "python", pythonSpecVersion: 2 })),
    share("typescript", grade()),
  ].map((it) => shareOf(contentOf(it), it.file));
  expect(places(shares, installed)).toEqual(["python 1", "typescript 1", "old -"]);
});

test("members who gave up tie behind all own work, and have not solved the kata", () => {
  const shares = [
    share("pasted", grade({ gaveUp: true })),
    share("looked", grade({ ...HALF, gaveUp: true })),
    share("trying", grade(HALF)),
    share("honest", grade({ hints: 3, minutes: 90 })),
  ];
  expect(places(shares)).toEqual(["honest 1", "trying 2", "looked 3", "pasted 3"]);
  const { standings } = compareShares(shares, new Map()).katas[0]!;
  expect(standings.filter(({ solved }) => solved)).toMatchObject([{ member: "honest" }]);
});
