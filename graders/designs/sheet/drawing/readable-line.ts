import { isAccess } from "../reader/verb-table.ts";
import { printPhrases } from "./print-phrase.ts";
import { type MessagePart, messageIn, withLabel } from "./step-label.ts";

/** The boxes and the arrow of a step. Captures the second hyphen of a reply's arrow. */
const ARROW = /^(?!\s*%%)[^:]*?-(-)?(?:>>?|\)|x)[^:]+:/;
const BRACKETS = /\[(?:\w+=.*)?\]/;
/** Besides reads and writes, the operations whose arrows cannot have free text. */
const TYPED_OPERATIONS = new Set(["send", "call", "relay", "ack"]);

/**
 * A diagram's line with phrases in place of its brackets. An attribute without a phrase stays in brackets, and any line
 * that is not a step stays as it is.
 */
export function readableLine(line: string): string {
  const arrow = ARROW.exec(line);
  if (arrow === null || !BRACKETS.test(line)) return line;
  const { parts, comment } = messageIn(line);
  const label = printPhrases(arrow[1] === undefined ? parts : parts.map(asReply));
  if (comment === "") return withLabel(line, label);
  if (label.endsWith("]")) return withLabel(line, `${label} ${comment}`);
  const [operation = ""] = (parts[0]?.words ?? "").split(" ");
  // Beside free text, editions 1 to 4 count a phrase in full only if brackets set off the comment.
  const mark = isAccess(operation) || TYPED_OPERATIONS.has(operation) ? "//" : "[]";
  return withLabel(line, `${label} ${mark} ${comment}`);
}

/** A reply's TTL says how long the browser caches it. */
function asReply({ words, pairs }: MessagePart): MessagePart {
  return {
    words,
    pairs: pairs?.map(([name, value]) => [name === "ttl" ? "browser" : name, value]),
  };
}
