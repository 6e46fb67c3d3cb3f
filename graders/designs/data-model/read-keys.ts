import { withoutDenials } from "./read-column.ts";

export type KeyKind = "primary" | "unique" | "other";

/** A word that may be a column's name, and the kind of key that it is said to be part of. */
export interface KeyMark {
  readonly word: string;
  readonly kind: KeyKind;
}

/** A line about keys, not a column: `PRIMARY KEY (a, b)`, `@@index([a])`, `unique on a`. */
export const KEY_LINE =
  /^(?:@@|(?:constraint \S+ )?(?:(?:primary|foreign|composite|partition|clustering|sort|shard|range|hash) key|(?:partition|shard|index)(?:ed)? (?:by|on)|unique(?: (?:key|index|constraint|together|nulls not distinct))?|unique_together|indexe?s?|key|pk|sk|gsi)\b(?: \w+)? ?[:(=]|(?:partition(?:ed)?|shard(?:ed)?|index(?:ed)?|gsi) (?:by|on) |(?:an? )?(?:(?:partial|composite) )?unique (?:(?:key|index|constraint) )?(?:on|by|per|over|across) |(?:\(\w+(?:, ?\w+)+\)|\w+(?: ?\+ ?\w+| and \w+)+):? (?:is |are |must be )?\(?unique\b)/i;

const PRIMARY_WORD = /^(?:primary|pk|composite|@@id)$/i;
const UNIQUE_WORD = /^(?:@@)?(?:unique(?:_together)?|uk)$/i;
const OTHER_WORD =
  /^(?:@@)?(?:partition\w*|shard\w*|index\w*|sort\w*|clustering|fk|foreign|secondary|gsi|sk|range|where|include)$/i;
/** Words that belong to the keyword before them, unless nothing else follows. */
const LINK_WORD = /^(?:key|index|constraint|true)$/i;

/**
 * Parses `pk hash, unique email, index userID`, where each keyword applies to the names after it.
 * A `unique` with no name after it applies to the names before it: `(a, b) [unique]`.
 * @param defaultKind applies to names before the first keyword
 */
export function readKeys(text: string, defaultKind?: KeyKind): KeyMark[] {
  const words = withoutDenials(text)
    .replace(/\breferences\b.*/i, "")
    .replace(/\b(?:name|map): ?(["'])[^"']*\1/g, "")
    .replace(/\bcomposite (?=unique|index)/gi, "")
    .replace(/\b(unique) index\b/gi, "$1")
    .split(/[^\p{L}\p{N}_@]+/u)
    .filter(Boolean);
  const marks: KeyMark[] = [];
  let kind = defaultKind;
  let run: string[] = [];
  let runBefore: string[] = [];
  for (const word of words) {
    const next = kindOf(word);
    if (next !== undefined) {
      [kind, runBefore, run] = [next, run, []];
    } else {
      run.push(word);
      if (kind !== undefined) marks.push({ word, kind });
    }
  }
  const isTrailing = kind === "unique" && run.every((word) => LINK_WORD.test(word));
  return [
    ...marks,
    ...(isTrailing ? runBefore : []).map((word): KeyMark => ({ word, kind: "unique" })),
  ];
}

function kindOf(word: string): KeyKind | undefined {
  if (PRIMARY_WORD.test(word)) return "primary";
  if (UNIQUE_WORD.test(word)) return "unique";
  return OTHER_WORD.test(word) ? "other" : undefined;
}

const SQL_INDEX = /^create (unique )?(?:\w+ )?index\b.*?\bon (?:only )?([\w."']+)(.*)$/i;
const SQL_ALTER = /^alter table (?:only |if exists )*([\w."']+)(.*)$/i;
const MONGO_INDEX = /^(?:db\.)?(\w+)\.(?:index|createIndex|ensureIndex)\((.*)$/;

/** Reads a statement that gives keys to a table that was declared before it. */
export function readKeyStatement(
  code: string,
): { readonly table: string; readonly keys: string } | undefined {
  const [, unique = "", indexed, columns = ""] = SQL_INDEX.exec(code) ?? [];
  if (indexed !== undefined) return { table: indexed, keys: `${unique}${columns}` };
  const [, table, keys = ""] = SQL_ALTER.exec(code) ?? MONGO_INDEX.exec(code) ?? [];
  return table === undefined ? undefined : { table, keys };
}
