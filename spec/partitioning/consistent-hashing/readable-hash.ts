/** A hash that spells out its result in the text: a@7 is at 7, a@7#1 at 17, a@7#2 at 27. */
import { hash32 } from "kata/kit";

export const FULL = 2 ** 32;

export function hash(text: string): number {
  const placed = /@(\d+)((?:#\d+)*)$/.exec(text);
  if (placed === null) return hash32(text, 0);
  if (placed[2] === "") return Number(placed[1]) % FULL;
  const suffixes = placed[2]!.split("#").slice(1);
  return suffixes.reduce((at, i) => at + 10 * Number(i), Number(placed[1])) % FULL;
}
