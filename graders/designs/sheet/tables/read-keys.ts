import { withoutDenials } from "./read-column.ts";

/** `other` is a foreign key, or a column in an index's `WHERE` or `INCLUDE` clause. */
export type KeyKind = "primary" | "partition" | "sort" | "unique" | "index" | "other";

/** A kind of key, and the text that names its columns. */
export interface KeyClause {
  readonly kind: KeyKind;
  readonly text: string;
}

/** A line about keys, not a column: `PRIMARY KEY (a, b)`, `@@index([a])`, `unique on a`. */
export const KEY_LINE =
  /^(?:@@|(?:constraint \S+ )?(?:(?:primary|foreign|composite|partition|clustering|sort|shard|range|hash) key|(?:partition|shard|index)(?:ed)? (?:by|on)|unique(?: (?:key|index|constraint|together|nulls not distinct))?|unique_together|indexe?s?|key|pk|sk|gsi)\b(?: \w+)? ?[:(=]|(?:partition(?:ed)?|shard(?:ed)?|index(?:ed)?|gsi) (?:by|on) |(?:an? )?(?:(?:partial|composite) )?unique (?:(?:key|index|constraint) )?(?:on|by|per|over|across) |(?:\(\w+(?:, ?\w+)+\)|\w+(?: ?\+ ?\w+| and \w+)+):? (?:is |are |must be )?\(?unique\b)/i;

/** `secondary index on a` and `GSI1: a`, among the columns of a table. */
export const INDEX_CLAUSE =
  /^(?:(?:(?:an?|and|plus|with|secondary|composite|compound|global|local|covering|reverse) )+(?:index(?:ed)? ?(?:\(|on |by )|gsi\b)|[gl]si\d+\b)/i;

const WORD = /[\p{L}\p{N}_@]+/gu;
const KEYWORDS: readonly (readonly [KeyKind, RegExp])[] = [
  ["primary", /^(?:primary|pk|composite|@@id)$/i],
  ["unique", /^(?:@@)?(?:unique(?:_together)?|uk)$/i],
  ["partition", /^(?:@@)?(?:partition|shard)[a-z]*(?:_key|_by)?$/i],
  ["sort", /^(?:sort[a-z]*(?:_key)?|clustering|sk|range)$/i],
  ["index", /^(?:@@)?(?:index[a-z]*|secondary|gsi)$/i],
  ["other", /^(?:fk|foreign|where|include)$/i],
];
/** Words that can follow `unique` without naming a column: `unique key`, `unique: true`. */
const LINK_WORD = /^(?:key|index|constraint|true)$/i;

/**
 * Parses `pk hash, unique email, index userID`, where each keyword applies to the names after it.
 * A `unique` with no name after it applies to the names before it: `(a, b) [unique]`.
 * @param defaultKind applies to names before the first keyword
 */
export function readKeys(text: string, defaultKind?: KeyKind): KeyClause[] {
  const bare = withoutDenials(text)
    .replace(/\breferences\b.*/i, "")
    .replace(/\b(?:name|map): ?(["'])[^"']*\1/g, "")
    .replace(/\bcomposite (?=unique|index)/gi, "")
    .replace(/\b(unique) index\b/gi, "$1");
  const clauses: KeyClause[] = [];
  let [kind, from, before] = [defaultKind, 0, ""];
  for (const { 0: word, index } of bare.matchAll(WORD)) {
    const next = KEYWORDS.find(([, pattern]) => pattern.test(word))?.[0];
    if (next === undefined) continue;
    before = bare.slice(from, index);
    if (kind !== undefined) clauses.push({ kind, text: before });
    [kind, from] = [next, index + word.length];
  }
  if (kind === undefined) return [];
  const rest = bare.slice(from);
  const isTrailing = kind === "unique" && wordsIn(rest).every((word) => LINK_WORD.test(word));
  return [...clauses, { kind, text: isTrailing ? `${before} ${rest}` : rest }];
}

export function wordsIn(text: string): string[] {
  return text.match(WORD) ?? [];
}
