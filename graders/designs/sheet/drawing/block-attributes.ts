import { phraseAt } from "../reader/match-phrase.ts";
import { tidyText, tokenize } from "../reader/tokenize.ts";
import type { Pairs } from "../reader/brackets.ts";
import type { Frame } from "./read-sequence.ts";

/** The attributes that a block's label can give to all of its steps. */
const BLOCK_ATTRIBUTES = new Set(["after", "except"]);

/** What a label such as `after 10s` or `except for celebrities` says about the steps of its block. */
export function blockAttributes({ keyword, label }: Frame): Pairs {
  if (keyword === "par" || keyword === "break") return [];
  // The whiteboard puts `[]` before its label for the largest accounts. Any other text after `[]` is a comment.
  const words = label
    .replace(/^\[\] (?=except for the biggest accounts$)/, "")
    .replace(/\[\].*/, "");
  const tokens = tokenize(tidyText(words));
  const pairs: Pairs[number][] = [];
  for (const at of tokens.keys()) {
    const phrase = phraseAt(tokens, at, "write");
    const isWhole =
      phrase?.end === tokens.length &&
      (at === 0 || (keyword === "loop" && phrase.pairs[0]?.[0] === "except"));
    if (isWhole) pairs.push(...phrase.pairs.filter(([name]) => BLOCK_ATTRIBUTES.has(name)));
  }
  return pairs;
}
