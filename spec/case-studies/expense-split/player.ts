/** How `expense-split` is driven: entries by number, and settlements from a list of balances. */
import { equal, fail, holds, stringify, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/expense-split/stub.ts";

export function withEntries(book: Stub.Expenses): object {
  const [ids, used]: [string[], Set<string>] = [[], new Set()];
  const note = (id: string): unknown => {
    if (typeof id !== "string" || used.has(id))
      fail("the entry's ID", "a new string", stringify(id));
    used.add(id);
    return `entry ${ids.push(id)}`;
  };
  return withSteps(book, {
    // Copied, so that a design that changes its argument cannot change the script.
    add: (payer: string, cents: number, how: Stub.Split) =>
      note(book.add(payer, cents, copyOf(how))),
    pay: (from: string, to: string, cents: number) => note(book.pay(from, to, cents)),
    remove: (it: string | { n: number }) =>
      book.remove(typeof it === "string" ? it : (ids[it.n - 1] ?? "no such entry")),
  });
}

export function copyOf(how: Stub.Split): Stub.Split {
  if (how.kind === "equal") return { ...how, among: [...how.among] };
  return { ...how, parts: how.parts.map(([person, value]) => [person, value]) };
}

/** Gives p0, p1, … these balances through a go-between, and checks that the transfers clear them. */
export function settled(book: Stub.Expenses, balances: readonly number[]): Stub.Transfer[] {
  const before = new Map(balances.map((cents, i) => [`p${i}`, cents]));
  for (const [person, cents] of before) {
    if (cents > 0) book.pay(person, "go-between", cents);
    if (cents < 0) book.pay("go-between", person, -cents);
  }
  // An answer that was cached before a removal is stale.
  const id = book.pay("p0", "p1", 1);
  book.settle();
  book.remove(id);

  const [transfers, after] = [book.settle(), new Map(before)];
  for (const { from, to, cents } of transfers) {
    const isValid =
      Number.isInteger(cents) && cents > 0 && before.get(from)! < 0 && before.get(to)! > 0;
    const expected = "a whole, positive amount from a debtor to a creditor";
    holds(isValid, "a transfer", expected, stringify({ from, to, cents }));
    after.set(from, after.get(from)! + cents).set(to, after.get(to)! - cents);
  }
  const left = [...after].filter(([, cents]) => cents !== 0);
  equal(left, [], `the balances left after ${stringify(transfers)}`);
  return transfers;
}
