import { printPhrases } from "./print-phrase.ts";
import { type MessagePart, messageIn, withLabel } from "./step-label.ts";

/** Matches the start of a step's line: its two boxes and its arrow. Captures the second hyphen of a reply's arrow. */
const ARROW = /^(?!\s*%%)[^:]*?-(-)?(?:>>?|\)|x)[^:]+:/;
const NAMED_VALUE = /[\s(=]:\w/;
const BRACKETS = /\[(?:\w+=.*)?\]/;

/**
 * Rewrites a diagram line with phrases in place of its bracketed attributes. An attribute that has no
 * phrase stays in brackets. A line that is not a step is returned unchanged.
 */
export function readableLine(line: string): string {
  const arrow = ARROW.exec(line);
  if (arrow === null || !BRACKETS.test(line)) return line;
  const { parts, comment, isPhrase } = messageIn(line);
  // Attributes cannot hold a name, so `set owner = :userId` would be printed as `set owner = ?`.
  if (isPhrase && NAMED_VALUE.test(line)) return line;
  const label = printPhrases(arrow[1] === undefined ? parts : parts.map(asReply));
  if (comment === "") return withLabel(line, label);
  if (label.endsWith("]")) return withLabel(line, `${label} ${comment}`);
  return withLabel(line, `${label} // ${comment}`);
}

/** Renames a reply's `ttl` attribute to `browser`, since a reply's TTL is how long the browser caches it. */
function asReply({ words, pairs }: MessagePart): MessagePart {
  return {
    words,
    pairs: pairs?.map(([name, value]) => [name === "ttl" ? "browser" : name, value]),
  };
}
