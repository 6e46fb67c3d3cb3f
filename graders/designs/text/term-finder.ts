import { nameWords } from "./names.ts";
import { splitWords } from "./words.ts";

const MAX_WORDS = 3;

/**
 * Makes a function that splits a text into known terms, longest first, with undefined for each other word.
 * Letter case and plurals do not matter. A term's spaces may be left out, but not added: "Key DB" is not KeyDB.
 * @param terms each with its names in lowercase, separated by commas
 */
export function termFinder<Term extends { readonly names: string }>(
  terms: readonly Term[],
): (text: string) => (Term | undefined)[] {
  const keyOf = (text: string): string => nameWords(text.toLowerCase()).join(" ");
  const byName = new Map<string, Term>();
  for (const term of terms)
    for (const name of term.names.split(/,\s+/))
      byName.set(keyOf(name), term).set(keyOf(name.replaceAll(" ", "")), term);
  return (text) => {
    const found: (Term | undefined)[] = [];
    const words = splitWords(text);
    while (words.length > 0) {
      const keys = words.slice(0, MAX_WORDS).map(({ to }) => keyOf(text.slice(words[0]?.from, to)));
      const longest = keys.findLastIndex((key) => byName.has(key));
      found.push(byName.get(keys[longest] ?? ""));
      words.splice(0, Math.max(1, longest + 1));
    }
    return found;
  };
}
