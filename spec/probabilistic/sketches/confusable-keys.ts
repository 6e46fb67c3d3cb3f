/** Keys that a sketch mixes up if it tidies or shortens them before hashing. */
import { neighbors, stringify, type WorkedCases } from "kata/harness";

/** A key to add, and keys that must not be taken for it. */
export interface Confusable {
  readonly added: string;
  readonly others: readonly string[];
}

const PAGE = "https://Example.com/a b?id=10";

export const CONFUSABLE_KEYS: readonly Confusable[] = [
  { added: PAGE, others: neighbors(PAGE).filter((key) => key.trim() !== "") },
  { added: "fi2", others: ["\ufb012", "fi²", "ｆｉ２", "fí2"] },
  differingBetween("x".repeat(120), "x".repeat(120)),
  differingBetween("x".repeat(240), ""),
];

/** Blank keys, very long keys and control characters, which are polish. */
export const CONFUSABLE_ODD_KEYS: readonly Confusable[] = [
  { added: "", others: [" ", "undefined"] },
  { added: " ", others: ["", "  ", "\t", "\n"] },
  { added: "a\u0000b", others: ["a", "ab", "a\u0000", "a\u0000c"] },
  differingBetween("x".repeat(20_000), "x".repeat(20_000)),
  // Past 128 KB, with a surrogate pair across every even index.
  differingBetween(`a${"😀".repeat(65_536)}`, ""),
];

export function confusableCases(
  confusables: readonly Confusable[],
  judge: (confusable: Confusable) => void,
): WorkedCases {
  return Object.fromEntries(
    confusables.map((it) => [`only ${stringify(it.added)} is added`, () => judge(it)]),
  );
}

function differingBetween(start: string, end: string): Confusable {
  return { added: `${start}1${end}`, others: [`${start}2${end}`] };
}
