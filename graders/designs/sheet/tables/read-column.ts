import type { WrittenColumn } from "../../design/written-entity.ts";

const IS_PRIMARY = /\bpk\b|primary|🔑|@id\b|(?:hash|row) ?key|unique (?:identifier|id)\b/i;
const IS_KEY =
  /\bfk\b|foreign|reference|\bref\b|unique|\buk\b|\bindex(?:ed)?\b|\bidx\b|partition|clustering|\bsort\b|shard|\b(?:sk|gsi|key)\b/i;
const IS_UNIQUE = /\b(?:unique|uniq|uk|uq)\b/i;
/** A list type. Excludes DBML settings such as `[pk]`, which also use square brackets. */
const IS_LIST =
  /\[\]|^\[(?!pk|primary|ref|not|null|unique|default|increment)|\b(?:array|list|set)\b(?! (?:by|to|on|at|when|null))/i;
const NOT_UNIQUE =
  /(?:\b(?:not|non|no|never)|n['’]t)[ -]?(?:(?:be|an?|always|necessarily|globally|have to be) )?unique\b|\bunique["']?[ :=]{1,3}(?:false|no)\b/gi;
const TYPE =
  /^(?:var|char|n?varchar|text|string|str|[ui]?int\d*|integer|bigint|smallint|tinyint|serial|bigserial|uuid|timeuuid|ulid|objectid|snowflake|timestamp|timestamptz|datetime|date|time|bool|boolean|float\d*|double|decimal|numeric|blob|bytea|binary|json|jsonb|number|long|enum|array|list|set|map|bytes|varbinary|geography|geometry|point)\b/i;
const MARK =
  /^(?:pk|fk|uk|sk|gsi|primary|foreign|unique|index(?:ed)?|not|null(?:able)?|optional|references|key|partition|clustering|sort|shard)\b/i;
const MODIFIER =
  /^(?:(?:readonly|private|public|final|repeated|optional|required|val|var|pub|an?|the|and) )+(?=[\w"])/;
const IS_ONLY_DESCRIPTION =
  /^(?:is |(?:unique|pk|fk|uk|int|bigint|bool|boolean|varchar|uuid)(?:$|[(,]| [@[]| (?:not|null|unique|primary|default)\b))/i;
/** Second words that belong to a name: `user id`, `created at`. */
const NAME_SUFFIX = /^(?:ids?|at|url|name)$/i;

/** Whether words begin with a type or a key mark, and so describe a column. */
export function describesColumn(words: string): boolean {
  return TYPE.test(words) || MARK.test(words);
}

/**
 * Parses a column: `col`, `col type pk`, `col: type (pk)`, `"col": value`, `col Type @id`, `col type [pk]`.
 * @param isTypeFirst whether the type precedes the name, as in Mermaid and proto: `string text`
 */
export function readColumn(text: string, isTypeFirst: boolean): WrittenColumn | undefined {
  // In `a int` and `val bigint`, the first word is the column's name, not a modifier.
  const bare = text.replace(MODIFIER, "");
  const isName =
    /^(?:a|val|public|private|required|optional) /.test(text) && IS_ONLY_DESCRIPTION.test(bare);
  const words = (isName && !isTypeFirst ? text : bare).replace(
    /^(?:pk|fk)[: ]+(\w.*)$/i,
    (all, rest) => `${rest} ${all.slice(0, 2)}`,
  );
  const tokens = words
    .replace(/(?<=\w)(?=\((?!\d)|\[\w)|(?<=^\w+)(?=\[[\]{])/, " ")
    .split(/[\s:?=]+/)
    .filter(Boolean);
  const [first = "", second = ""] = tokens;
  const hasTypeFirst =
    /^[A-Za-z_]\w*$/.test(second) &&
    !/^\S+\??:/.test(words) &&
    (isTypeFirst ? !/^(?:PK|FK|UK)$/.test(second) : TYPE.test(first) && !describesColumn(second));
  const length = !hasTypeFirst && NAME_SUFFIX.test(second) && !words.includes(":") ? 2 : 1;
  const name = (hasTypeFirst ? second : tokens.slice(0, length).join(" ")).replace(
    /^[(["'*#+]+|[)\]"'*.[]+$/g,
    "",
  );
  if (!/^[\p{L}_][\p{L}\p{N}_. /-]*$/u.test(name)) return undefined;
  const rest = (hasTypeFirst ? tokens.toSpliced(1, 1) : tokens.slice(length)).join(" ");
  const column = {
    name,
    type: hasTypeFirst ? first : rest.replace(/[()[\]]*\b(?:pk|fk|uk)\b[()[\]]*/gi, "").trim(),
    isPrimary: /^\*\w|\w\*$/.test(first),
    isKey: false,
    isUnique: false,
  };
  return withMarks(column, rest);
}

/** Applies the key markers in `words` to a column. */
export function withMarks(column: WrittenColumn, words: string): WrittenColumn {
  const claimed = withoutDenials(words);
  const isPrimary = column.isPrimary || IS_PRIMARY.test(claimed);
  const isUnique = isPrimary || column.isUnique || IS_UNIQUE.test(claimed);
  return { ...column, isPrimary, isUnique, isKey: isUnique || column.isKey || IS_KEY.test(words) };
}

/** Whether a column holds many values: `bigint[]`, `list<id>`, `[{sender, text}]`, `member_ids`. */
export function isList({ name, type }: WrittenColumn): boolean {
  return IS_LIST.test(type) || /(?:_ids|[a-z]I[dD]s)$/.test(name);
}

/** Drops "not unique" and `unique: false`, so that they are not taken for their opposite. */
export function withoutDenials(words: string): string {
  return words.replace(NOT_UNIQUE, " ");
}
