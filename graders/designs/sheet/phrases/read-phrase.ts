import { durationSeconds } from "../../quantity/units.ts";
import { memoized } from "../../text/memoized.ts";
import { type Phrase, SLOT } from "./phrase-table.ts";

const SLOT_PATTERNS: Readonly<Record<string, string>> = {
  column: String.raw`(?:\w+\.)?\w+`,
  duration: String.raw`(?:[\d.]+ ?[a-zµ]+)+`,
  number: String.raw`\d+`,
  percent: String.raw`[\d.]+%`,
};
/** Words that negate or hedge, and so are never the name of a column or a box. */
const NO_NAME = /\b(?:no|not|none|nothing|never|without|maybe|perhaps|later|todo|tbd)\b/i;
const patternFor = memoized(patternOf);

/** Whether a value can stand in the slot of a phrase. */
export function fitsSlot({ text }: Phrase, value: string): boolean {
  const [, slot] = SLOT.exec(text) ?? [];
  if (slot === undefined) return true;
  if (slot === "duration") return durationSeconds(value) !== undefined;
  return new RegExp(`^${SLOT_PATTERNS[slot]}$`).test(value) && !NO_NAME.test(value);
}

/** The longest phrase at the start of a text, after a space or a comma, with its slot filled. */
export function leadingPhrase(
  text: string,
  phrases: readonly Phrase[],
): (Phrase & { length: number; filler: string }) | undefined {
  let best: ReturnType<typeof leadingPhrase>;
  for (const phrase of phrases) {
    const [{ length } = "", written = ""] = patternFor(phrase.text).exec(text) ?? [];
    if (length <= (best?.length ?? 0) || !fitsSlot(phrase, written)) continue;
    const filler = written.replace(/^[a-z]\w*\./i, "");
    const pairs = phrase.pairs.map(([name, value]) => [name, value.replace(SLOT, filler)] as const);
    best = { ...phrase, pairs, length, filler };
  }
  return best;
}

/** Articles, "of", and a comma or "and" before the phrase are optional. */
function patternOf(text: string): RegExp {
  const source = text
    .replace(/^and /, "")
    .replace(/\b(?:an?|the|of) /g, "(?:$&)?")
    .replace(SLOT, (_, slot: string) => `(${SLOT_PATTERNS[slot]})`);
  return new RegExp(`^,? (?:and )?${source}(?=$|[ ,])`, "i");
}
