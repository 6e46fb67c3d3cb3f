import { longKeys } from "../arbitraries/awkward.ts";
import { judgeVersion } from "../judge-version.ts";
import { type Domain, type Fields, mapFields } from "./domain.ts";

/** Names that objects inherit, separators, and strings that change or sort differently as UTF-8. */
const HOSTILE_KEYS = ["constructor", "__proto__", "a:b", "a\u0000", "😀", "\uffff", "\ud800"];

/** Pairs of keys that become one key when code trims, folds, normalizes, parses or cuts them. */
const NEIGHBORING_KEYS = [
  [" ", "  "],
  ["a ", "a"],
  [" a", "a"],
  ["a\n", "a"],
  ["A", "a"],
  ["ß", "ss"],
  ["e\u0301", "é"],
  ["01", "1"],
  longKeys(4_201).slice(0, 2),
];

/** The domain with hostile names as the edges of its string keys. */
export function withHostileKeys(domain: Domain): Domain {
  const { role, usual, fields } = domain;
  if (fields !== undefined)
    return { ...domain, fields: mapFields(fields, withHostileKeys) as Fields };
  return role === "key" && typeof usual[0] === "string"
    ? { ...domain, edges: HOSTILE_KEYS, isAnyString: true }
    : domain;
}

/** The pairs of keys that hostile scripts must tell apart, from judge version 3 on. */
export function neighboringKeys({ mayBeEmpty = false }: Domain): string[][] {
  if (judgeVersion() < 3) return [];
  return [...(mayBeEmpty ? [["", "a"]] : []), ...NEIGHBORING_KEYS];
}
