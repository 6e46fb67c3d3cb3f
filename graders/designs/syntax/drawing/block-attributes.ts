import { phraseAt } from "../reader/match-phrase.ts";
import { tidyText, tokenize } from "../reader/tokenize.ts";
import type { Pairs } from "../reader/brackets.ts";
import type { Call } from "./call.ts";
import type { Frame } from "./read-sequence.ts";

/** The attributes that a block's label can give to all of its steps. */
const BLOCK_ATTRIBUTES = new Set(["after", "except"]);
/** Matches the label of a serializable transaction, which protects against concurrent writers as a lock does. */
const SERIALIZABLE = /^\s*(?:transaction\W+)?serializable\b/i;
const ATOMIC_SCRIPT = /^\s*atomic script\b/i;

/** Whether a block's steps are one script, which Redis runs as one command. */
export function isAtomicScript({ keyword, label }: Frame): boolean {
  return keyword === "critical" && ATOMIC_SCRIPT.test(label);
}

/**
 * Returns the attributes that a block's label, such as `after 10s` or `except for
 * celebrities`, gives to the steps inside it.
 */
export function blockAttributes(frame: Frame): Pairs {
  const { keyword, label } = frame;
  if (isAtomicScript(frame)) return [["guard", "atomic"]];
  if (keyword === "par" || keyword === "break") return [];
  // Text after `[]` is a comment, so drop it. The exception is `[] except for the biggest
  // accounts`, which the whiteboard itself writes.
  const words = label
    .replace(/^\[\] (?=except for the biggest accounts$)/, "")
    .replace(/\[\].*/, "");
  if (keyword === "critical" && SERIALIZABLE.test(words)) return [["guard", "lock"]];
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

/**
 * Returns the attributes that a call inherits from its enclosing blocks. An `after` delay is
 * not applied again to a call that an already delayed call triggers.
 */
export function attributesOfBlocks(call: Call, earlier: readonly Call[]): Record<string, string> {
  const attributes: Record<string, string> = {};
  for (const frame of call.frames) {
    const pairs = blockAttributes(frame);
    const first = earlier.find(
      (it) => it.line > frame.line && (it.from === call.from || it.to === call.from),
    );
    const hasWaited = first !== undefined && first.from !== call.from;
    for (const [name, value] of pairs) if (name !== "after" || !hasWaited) attributes[name] = value;
  }
  return attributes;
}

/** Whether a block only delays its steps, and so does not make them optional. */
export function isDelayBlock(frame: Frame): boolean {
  return frame.keyword === "opt" && new Map(blockAttributes(frame)).has("after");
}
