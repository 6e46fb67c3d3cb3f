import { memoized } from "../../text/memoized.ts";
import { includesName, stemOf } from "../../text/names.ts";
import { wordsOf } from "../../text/words.ts";
import { type Phrase, PHRASES, SLOT } from "./phrase-table.ts";
import { fitsSlot } from "./read-phrase.ts";

/** A phrase that a typed text may mean. */
export interface FoundPhrase {
  /** The step's whole label. A slot that the user has yet to fill is `<column>` or the like. */
  readonly label: string;
  /** The label without the operation. */
  readonly clause: string;
  readonly technique: string | undefined;
  /** Whether the text has a whole term of the phrase, and not only the start of a term. */
  readonly hasTerm: boolean;
}

const stemsOf = memoized((text) => ` ${wordsOf(text).map(stemOf).join(" ")} `);

/** The phrases for what a user has typed at a step, best match first. Weak phrases rank like safe phrases. */
export function findPhrases(
  typed: string,
  { verb, data }: { readonly verb: string; readonly data: string },
  columns: readonly string[],
  phrases: readonly Phrase[] = PHRASES,
): FoundPhrase[] {
  const operation = `${verb} ${data}`.trim();
  const words = typed.trim().split(/\s+/);
  const dataAt = words.slice(0, 2).indexOf(data);
  // The data's name is no term, even if it is `locks`.
  const text = words.filter((word, at) => at !== dataAt && (at > 0 || word !== verb)).join(" ");
  const begun = (dataAt < 0 ? text : words.slice(dataAt + 1).join(" ")).toLowerCase();
  const found: (FoundPhrase & { score: number })[] = [];
  for (const phrase of phrases.filter(({ verbs }) => verbs.includes(verb))) {
    const terms = [phrase.text.replace(SLOT, ""), phrase.technique ?? [], phrase.terms].flat();
    const whole = terms.filter((term) => stemsOf(text).includes(stemsOf(term)));
    const termLength = Math.max(0, ...whole.map(({ length }) => length));
    for (const clause of clausesOf(phrase, text, columns)) {
      const isBegun = [clause, ...terms].some((it) => ` ${it.toLowerCase()}`.includes(` ${begun}`));
      if (termLength === 0 && (begun === "" || !isBegun)) continue;
      const score = termLength + (clause.toLowerCase().startsWith(begun) ? begun.length : 0);
      const label = `${operation} ${clause}`;
      found.push({ label, clause, technique: phrase.technique, hasTerm: termLength > 0, score });
    }
  }
  return found.toSorted((a, b) => b.score - a.score);
}

/** A phrase with each value that its slot can take: those in the text, or else all columns. */
function clausesOf(phrase: Phrase, text: string, columns: readonly string[]): string[] {
  const [, slot] = SLOT.exec(phrase.text) ?? [];
  if (slot === undefined) return [phrase.text];
  const named = columns.filter((column) => includesName(text, column));
  const amounts = text.match(slot === "duration" ? /[\d.]+ ?[a-z]+/gi : /[\d.]+%?(?!\w)/g) ?? [];
  const offered = slot !== "column" ? amounts : named.length > 0 ? named : columns;
  const fillers = offered.filter((it) => fitsSlot(phrase, it));
  return (fillers.length > 0 ? fillers : [`<${slot}>`]).map((it) => phrase.text.replace(SLOT, it));
}
