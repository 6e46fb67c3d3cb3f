import { allocate, dinero, toSnapshot, USD } from "dinero.js";
import type { Amount, Parts } from "../../../../../katas/case-studies/expense-split/stub.ts";

export const note = "gives odd cents to the largest shares, not fractions; has no names to check";

export function split(cents: number, { parts }: { parts: Parts }): Amount[] {
  const shares = parts.map(([, share]) => share);
  const amounts = allocate(dinero({ amount: cents, currency: USD }), shares);
  return amounts.map((amount, i) => [parts[i]![0], toSnapshot(amount).amount]);
}
