import { LETTERS } from "../../designs/task/option-letters.ts";
import { singular } from "../../designs/text/words.ts";
import { namedOption } from "./named-option.ts";

const LEAD_IN =
  /^(?:(?:it['’]s|(?:i|we)(?:['’]d|['’]ll| would| will)? (?:pick|choose|take|say|use|go with)|let['’]s (?:do|take|use|go with)|i think|use|just|option|answer:?|probably|maybe|hm+|ok|okay|then|so),? )*/i;
const LETTER = /^\(?([a-z])(?:$|[).,:;?]| (?:because|then)\b| -)/i;
/** Where the choice ends, and its reason begins. Words after a comma may still change the choice. */
const REASON = /,? (?:because|since|so) /;
const PLACES = ["first", "second", "third", "fourth", "fifth", "sixth"];
const NEGATION = new Set(["no", "not", "never", "without", "nothing", "dont", "cant"]);
const FILLER = new Set(["a", "an", "the", "it", "one", "with", "by", "in", "on", "to", "of"]);

/**
 * The index of the option that a reply picks: by its letter, by words that only it has, or by its usual name.
 * Undefined if the reply could mean several options, or none.
 */
export function chosenOption(reply: string, options: readonly string[]): number | undefined {
  const said = reply.trim().replace(LEAD_IN, "");
  const byLetter = LETTERS.indexOf(LETTER.exec(said)?.[1]?.toLowerCase() ?? "-");
  if (byLetter >= 0) return byLetter < options.length ? byLetter : undefined;
  const byPlace = PLACES.indexOf(
    /^(?:the )?(\w+)(?: one| option)?[.!]?$/i.exec(said)?.[1]?.toLowerCase() ?? "",
  );
  if (byPlace >= 0 && byPlace < options.length) return byPlace;
  const all = options.map(wordsOf);
  const only = (fits: (option: readonly string[]) => boolean): number | undefined =>
    all.filter(fits).length === 1 ? all.findIndex(fits) : undefined;
  const [choice = ""] = said.split(REASON);
  const words = wordsOf(choice);
  if (words.length === 0) return undefined;
  const isNegated = (some: readonly string[]): boolean => some.some((it) => NEGATION.has(it));
  return (
    only((option) => option.join(" ") === wordsOf(said).join(" ")) ??
    only((option) => /^\d/.test(words[0] ?? "") && option[0] === words[0] && !isNegated(words)) ??
    // "A lock" must not pick the option "Nothing, not even a lock".
    only(
      (option) =>
        words.every((word) => option.includes(word)) && isNegated(option) === isNegated(words),
    ) ??
    namedOption(said, choice, options)
  );
}

function wordsOf(text: string): string[] {
  const words =
    text
      .toLowerCase()
      .replace(/['’]/g, "")
      .match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.filter((word) => !FILLER.has(word)).map(stemOf);
}

/** The same for "cache", "caches" and "cached". */
function stemOf(word: string): string {
  if (NEGATION.has(word)) return word;
  return word === "ids" ? "id" : singular(word).replace(/(?<=\p{L}{4})(?:ing|ed|e)$/u, "");
}
