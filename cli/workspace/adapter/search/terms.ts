import { findTechnology, isFiller, stemOf } from "../../../../graders/designs/index.ts";

export const BETWEEN_WORDS: RegExp = /[^\p{L}\p{N}]+/u;

/** What candidates type, and what our pages call it. */
const OUR_WORDS: readonly (readonly [typed: RegExp, ours: string])[] = [
  [/\b2pc\b/g, "two phase commit"],
  [/\bcdc\b/g, "change data capture"],
  [/\bdlq\b/g, "dead letter"],
  [/\bml\b/g, "machine learning"],
  [/\bdb\b/g, "database"],
  [/\bback.of.(?:the.)?envelope\b/g, "estimate"],
  [/^\W*(?:what is |database )?sharding\W*$/, "partitioning"],
  [/\bpubsub\b/g, "pub sub"],
  [/\bfanout\b/g, "fan out"],
  [/\bweb socket/g, "websocket"],
  [/\belastic search\b/g, "elasticsearch"],
];

/** The form under which a word is indexed, so that "caches" finds "caching". Undefined for a filler. */
export function termOf(word: string): string | undefined {
  const lower = word.toLowerCase();
  if (lower === "" || isFiller(lower, "search")) return undefined;
  // An alias such as etcd is another product, so only a short form of the name stands for it.
  const product = findTechnology(lower)?.name;
  if (product !== undefined) return product.startsWith(lower) ? product : lower;
  return stemOf(lower).replace(/(?<=....)ion$/, "");
}

export function termsOf(text: string): string[] {
  return text.split(BETWEEN_WORDS).flatMap((word) => termOf(word) ?? []);
}

export function termsOfQuery(query: string): string[] {
  return termsOf(
    OUR_WORDS.reduce((text, [typed, ours]) => text.replace(typed, ours), query.toLowerCase()),
  );
}
