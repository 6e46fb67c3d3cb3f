/** Properties of `expense-split`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import { call, defineSpec, equal, notIntegersIn, stringify, system, within } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/expense-split/stub.ts";
import { bookCases, idCases } from "./cases.ts";
import {
  balancesIn,
  bills,
  by,
  decoys,
  LARGE_BILLS,
  mixed,
  oddNames,
  TIED_BILLS,
} from "./inputs.ts";
import { fewestTransfers, NaiveExpenses, naiveSplit, sumOf } from "./model.ts";
import { copyOf, settled, withEntries } from "./player.ts";

defineSpec<typeof Stub>("expense-split", ({ split, Expenses }, check) => {
  const books = system({ Expenses }, (it) => withEntries(new it.Expenses()), {
    ignores: ["settle"],
  });
  const likeNaive = books.against({ Expenses: NaiveExpenses });

  check.property(
    "adds-up",
    { claim: "no cent appears or vanishes", rule: 1, points: 15, runs: 50 },
    bills,
    ({ cents, how }) => {
      const amounts = split(cents, copyOf(how));
      equal(sumOf(amounts), cents, `the sum of ${stringify(amounts)}`);
    },
  );

  check.property(
    "odd-cents",
    {
      claim: "dues are rounded down; odd cents go to the largest fractions, then to the first",
      rule: [1, 2, 3],
      points: 20,
      once: [...TIED_BILLS, ...LARGE_BILLS].map((bill) => fc.constant(bill)),
    },
    bills,
    ({ cents, how }) => equal(split(cents, copyOf(how)), naiveSplit(cents, how), "the amounts"),
  );

  check.model(
    "matches-model",
    {
      claim: "balances are the sum of the entries that remain",
      rule: [4, 5, 6],
      points: 24,
      runs: 30,
      cases: idCases({ Expenses }),
    },
    mixed,
    likeNaive,
  );

  check.property(
    "settles",
    {
      claim: "at most n - 1 transfers from debtors to creditors clear the balances of p0, p1, …",
      rule: [7, 8],
      points: 15,
      runs: 30,
      limitMs: 15_000,
      once: [[], [11], [25], [600]].map((sizes) => balancesIn(sizes)),
      cases: bookCases({ Expenses }),
    },
    balancesIn([2], [3], [5], [2, 4], [4, 5, 3, 2]),
    (balances) => {
      const most = Math.max(0, balances.filter((cents) => cents !== 0).length - 1);
      within(settled(new Expenses(), balances).length, 0, most, "the number of transfers");
    },
  );

  check.property(
    "fewest",
    {
      claim: "up to 10 people with these balances settle in the fewest transfers possible",
      rule: 8,
      points: 15,
      runs: 40,
      limitMs: 15_000,
      once: [...decoys, balancesIn([5, 5]), balancesIn([3, 3, 4])],
    },
    balancesIn([2, 2], [2, 3], [3, 3], [3, 4], [3, 3, 3], [2, 4, 4]),
    (balances) => {
      const transfers = settled(new Expenses(), balances);
      const fewest = fewestTransfers(balances.filter((cents) => cents !== 0));
      equal(transfers.length, fewest, `the length of ${stringify(transfers)}`);
    },
  );

  check.model(
    "any-names",
    { claim: "any names are told apart and sorted", rule: 9, points: 3, runs: 20, polish: true },
    oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change the balances", rule: 9, points: 3, runs: 15, polish: true },
    mixed,
    books,
  );

  check.property(
    "split-copies",
    { claim: "split leaves its argument alone", rule: 9, points: 2, runs: 40, polish: true },
    bills,
    ({ cents, how }) => {
      const lent = copyOf(how);
      for (const amount of split(cents, lent)) Reflect.set(amount, 1, -1);
      equal(lent, how, "the argument, after the caller has changed the result");
    },
  );

  const badSplits = [
    ...[[], ["a", ""], ["a", "b", "a"]].map((among) => ({ kind: "equal", among })),
    ...[
      ["a", "a"],
      ["a", ""],
    ].map((them) => ({ kind: "exact", parts: them.map((it) => [it, 50]) })),
    ...notIntegersIn(0, 10_000).map((share) => by("shares", 2, share)),
    ...[[], [0, 0]].map((shares) => by("shares", ...shares)),
    ...[[], [99], [50, 51], [101, -1], [49.5, 50.5]].map((parts) => by("exact", ...parts)),
    ...[[100], [5_000, 5_001], [10_000, 1, -1], [9_999.5, 0.5]].map((it) => by("percent", ...it)),
  ];
  const badBills = [
    ...notIntegersIn(1, 1e11).map((cents) => [cents, by("shares", 1)]),
    ...badSplits.map((how) => [100, how]),
  ];
  check.refuses(
    "bad-input",
    { claim: "bad input is a RangeError and changes nothing", rule: 10, points: 3, polish: true },
    { given: () => ({ split }), RangeError: badBills.map((bill) => call("split", ...bill)) },
    {
      given: () => new Expenses(),
      unchanged: (book) => book.balances(),
      RangeError: [
        ...badBills.map((bill) => call("add", "e", ...bill)),
        call("add", "", 100, by("shares", 1)),
        ...notIntegersIn(1, 1e11).map((cents) => call("pay", "a", "b", cents)),
        ...[
          ["a", "a"],
          ["", "a"],
          ["a", ""],
        ].map((people) => call("pay", ...people, 1)),
      ],
    },
  );
});
