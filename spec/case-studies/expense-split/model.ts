/** Naive answers for `expense-split`: exact fractions, a list of entries, and every partition. */
import type { Amount, Parts, Split } from "../../../katas/case-studies/expense-split/stub.ts";

/** Hands each missing cent to whoever is furthest below their due. */
export function naiveSplit(cents: number, how: Split): Amount[] {
  const parts: Parts = how.kind === "equal" ? how.among.map((person) => [person, 1]) : how.parts;
  const sum = BigInt(sumOf(parts));
  const dues = parts.map(([, value]) => BigInt(cents) * BigInt(value));
  const amounts = parts.map(([person], i): Amount => [person, Number(dues[i]! / sum)]);
  while (sumOf(amounts) < cents) {
    const gaps = amounts.map(([, amount], i) => dues[i]! - BigInt(amount) * sum);
    amounts[gaps.indexOf(gaps.reduce((a, b) => (b > a ? b : a)))]![1] += 1;
  }
  return amounts;
}

export function sumOf(parts: Parts): number {
  return parts.reduce((sum, [, value]) => sum + value, 0);
}

export class NaiveExpenses {
  readonly #entries = new Map<string, Amount[]>();
  #ids = 0;

  add(payer: string, cents: number, how: Split): string {
    const id = `entry ${(this.#ids += 1)}`;
    const debts = naiveSplit(cents, how).map(([person, owed]): Amount => [person, -owed]);
    this.#entries.set(id, [[payer, cents], ...debts]);
    return id;
  }

  pay(from: string, to: string, cents: number): string {
    return this.add(from, cents, { kind: "equal", among: [to] });
  }

  remove(id: string): boolean {
    return this.#entries.delete(id);
  }

  balances(): Amount[] {
    const lines = [...this.#entries.values()].flat();
    return [...new Set(lines.map(([person]) => person))]
      .sort()
      .map((person): Amount => [person, sumOf(lines.filter(([name]) => name === person))])
      .filter(([, cents]) => cents !== 0);
  }

  /** Changes nothing. Other properties judge the transfers. */
  settle(): void {}
}

/**
 * Transfers connect people into groups that each add up to 0, and connecting k people takes k - 1.
 * Tries every group that the first person could be in.
 */
export function fewestTransfers([first, ...others]: readonly number[]): number {
  if (first === undefined) return 0;
  const choose = (i: number, sum: number, outside: number[]): number => {
    if (i < others.length) {
      const inside = 1 + choose(i + 1, sum + others[i]!, outside);
      return Math.min(inside, choose(i + 1, sum, [...outside, others[i]!]));
    }
    return sum === 0 ? fewestTransfers(outside) : Infinity;
  };
  return choose(0, first, []);
}
