import type { Kind } from "../../../designs/quantity/dimension.ts";
import { parseQuantity } from "../../../designs/quantity/parse-quantity.ts";

/** Everything up to the last word that leads to a result. */
const WORKING =
  /^.*(?:\b(?:so|is|are|about|around|roughly|maybe|say|gives|makes|get|that['’]s|(?:call|make) (?:it|that)|comes? to|means|needs?|totals?)\b|[=≈~→:,] )\s*(?=\d)/i;
/** Where a figure ends, and a comment on it begins. */
const COMMENT = /[,.;!?] .*| (?:so|which|because|but) .*/is;
const DATA_AMOUNT = /^[\d.,]+ [kmgtp]i?b(?:ps|\/s)?$/i;
const MAX_WORDS = 12;

/** The result in a sentence that works toward it: `1200 per second` in "116/s times 10 is about 1200 per second, I think". */
export function spokenFigure(text: string, kind: Kind): string {
  const words = text
    .replace(WORKING, "")
    .replace(/^\D+/, "")
    .replace(COMMENT, "")
    .split(/\s+/)
    .slice(0, MAX_WORDS);
  const starts = words.map((_, dropped) =>
    words
      .slice(0, words.length - dropped)
      .join(" ")
      .replace(/[,.;?!]$|(?<=^[^(]*)\)\W*$/, ""),
  );
  // Without its unit, "6 TB" would be heard as a count of six.
  const isFigure = (start: string): boolean =>
    parseQuantity(start, kind).ok || DATA_AMOUNT.test(start);
  return starts.find(isFigure)?.replace(/ (?:a|per)$/, "") ?? text;
}
