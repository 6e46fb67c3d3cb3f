import type { WrittenColumn, WrittenEntity } from "../../design/written-entity.ts";
import { splitOutside } from "../../text/brackets.ts";
import { isSameName, normalizeName } from "../../text/names.ts";
import { type KeyStatement, orderKeys } from "./order-keys.ts";
import { describesColumn, readColumn, withMarks } from "./read-column.ts";
import {
  keyColumns,
  kindOfStoreKey,
  readMapping,
  STORE_KEY,
  STORE_VALUE,
  valueColumns,
} from "./read-key-value.ts";
import { INDEX_CLAUSE, KEY_LINE, type KeyKind, readKeys, wordsIn } from "./read-keys.ts";
import { SecondaryIndexes } from "./secondary-indexes.ts";
import { splitColumns } from "./split-columns.ts";

export const MAX_COLUMNS = 60;
const MAX_DETAIL_LENGTH = 1000;

/** `hash: string, pk`: applies to the previous column. */
const ONLY_MARKS =
  /^\(?(?:pk|primary(?: key)?|fk|uk|(?:not |non-)?unique|index(?:ed)?|not null|nullable)\)?$/i;
const CHECK = /^(?:constraint \S+ )?check ?\(+(\w+)(.*)$/i;
const DOCUMENT_TYPE = /^(?:jsonb?|object|blob|bytes|string|(?:map|record)<.*>)(?:\[\])?[,;]?$/i;
const MAX_KEY_STATEMENTS = 300;

/** An entity that is still being parsed. */
export class EntityDraft {
  readonly name: string;
  readonly line: number;
  readonly columns: WrittenColumn[] = [];
  /** Whether it has more columns than are read. */
  isCut = false;
  readonly #isTypeFirst: boolean;
  /** The columns of a partition, sort or row key, in lowercase. */
  readonly #storeKeys = new Set<string>();
  /** Keys in comments, which may name columns that are still to come. */
  readonly #laterKeys: string[] = [];
  readonly #keyStatements: KeyStatement[] = [];
  readonly #indexes = new SecondaryIndexes();
  #hasSortKey = false;
  /** The column that a comment would be about. There is none after a line about keys. */
  #last: number | undefined;

  constructor(name: string, line: number, isTypeFirst = false) {
    this.name = name;
    this.line = line;
    this.#isTypeFirst = isTypeFirst;
  }

  /** Adds a list of columns, and any table-level keys among them. */
  addColumns(text: string): void {
    const mapping = this.columns.length === 0 ? readMapping(text) : undefined;
    if (mapping !== undefined) {
      this.#addStoreKey("key", mapping.key);
      return this.#addValue(mapping.value);
    }
    for (const part of this.#isOneClause(text) ? [text] : splitColumns(text)) this.#addPart(part);
  }

  addColumn(written: string): void {
    const text = this.#indexes.takeMarks(/\w+/.exec(written)?.[0] ?? "", written);
    // Prisma's relation fields are views of other tables, and `Note` is DBML's comment.
    if (/^(?:@@|Note:)/.test(text)) return;
    const relation = /@relation\(.*fields: ?\[(.*?)\]/.exec(text)?.[1];
    if (relation !== undefined) return this.addKeys(relation, "other");
    const column = readColumn(text, this.#isTypeFirst);
    if (column === undefined) return;
    this.#keep({ text: text.replace(column.name, ""), column: column.name });
    // A key may be named before its column is listed, and "email is unique" after it.
    const at = this.#indexOf(column.name);
    const known = this.columns[at];
    if (known !== undefined) {
      const marked = withMarks(
        known,
        `${column.isPrimary ? "pk" : ""} ${text.replace(column.name, "")}`,
      );
      this.columns[at] = { ...marked, type: known.type || column.type };
      this.#last = at;
    } else if (this.columns.length < MAX_COLUMNS) {
      this.#last = this.columns.push(column) - 1;
    } else {
      this.isCut = true;
      this.#last = undefined;
    }
  }

  /** Applies the key markers in a comment or description to the last column. */
  markLast(words: string): void {
    const at = this.#last ?? -1;
    const last = this.columns[at];
    if (last !== undefined) this.columns[at] = withDetail(withMarks(last, words), words);
    this.#keep({ text: words, column: last?.name });
    // `// primary key (jobId, scheduledAt)` is about all of these columns.
    const key = /\b(?:primary key|pk|unique):? ?\(\w+(?:, ?\w+)+\)/i.exec(words)?.[0];
    if (key !== undefined) this.#laterKeys.push(key);
  }

  /** Applies "unique email" or "email is unique". @returns whether it is about a known column */
  markUnique(text: string): boolean {
    const [, before, after] =
      /^(?:unique (\w+)|(\w+) (?:is|must be) unique\b.*)$/i.exec(text) ?? [];
    const name = before ?? after ?? "";
    if (this.#indexOf(name) === -1) return false;
    this.addKeys(name, "unique");
    return true;
  }

  /** Keeps what is nested in the last column. A nested key is not a key of this entity. */
  describeLast(words: string): void {
    const at = this.#last ?? -1;
    const last = this.columns[at];
    if (last !== undefined) this.columns[at] = withDetail(last, words);
  }

  /** Marks the columns in `pk hash, index userID`. See `readKeys`. */
  addKeys(text: string, defaultKind?: KeyKind): void {
    this.#markKeys(text, defaultKind);
    this.#keep({ text, defaultKind });
  }

  hasColumn(name: string): boolean {
    return this.columns.some((it) => isSameName(it.name, name));
  }

  hasStoreKey(): boolean {
    return this.#storeKeys.size > 0;
  }

  /** @param enums the values of each named enum */
  finish(enums: ReadonlyMap<string, string>): WrittenEntity {
    for (const key of this.#laterKeys) this.#markKeys(key);
    for (const list of this.#indexes.lists(this.columns))
      this.addKeys(`(${list.join(", ")})`, "index");
    const columns = this.#withImpliedKey(
      this.columns.map((it) => withDetail(it, enums.get(/^\w*/.exec(it.type)?.[0] ?? "") ?? "")),
    );
    const keys = orderKeys(this.#keyStatements, columns);
    const keyed = new Set(keys.flatMap((key) => key.columns));
    return {
      name: this.name,
      line: this.line,
      columns: columns.map((it) => (keyed.has(it.name) ? { ...it, isKey: true } : it)),
      keys,
    };
  }

  /**
   * If no primary key is marked, it is `id` or `payment_id` in `payments`, and the partition and
   * sort keys.
   */
  #withImpliedKey(columns: WrittenColumn[]): WrittenColumn[] {
    if (columns.some(({ isPrimary }) => isPrimary)) return columns;
    const id =
      columns.find((it) => /^_?id$/i.test(it.name)) ??
      columns.find((it, at) => isOwnId(this.name, it, at));
    const isImplied = (column: WrittenColumn): boolean =>
      column === id ||
      /\b(?:partition|clustering|sort) key/i.test(column.type) ||
      ((id === undefined || this.#hasSortKey) && this.#storeKeys.has(column.name.toLowerCase()));
    return columns.map((it) => (isImplied(it) ? withMarks(it, "pk") : it));
  }

  /** In `Primary key: a, b` and `unique on a, b`, the commas do not start new columns. */
  #isOneClause(text: string): boolean {
    if (this.#valueOf(text) !== undefined) return true;
    const [first = "", ...others] = splitOutside(text);
    const isKeyLine = KEY_LINE.test(first) || STORE_KEY.test(first);
    if (isKeyLine && others.every((it) => this.#indexOf(it) !== -1)) return true;
    const isOpen = isKeyLine && !/^(?:pk|sk|key)\b|\)$/i.test(first);
    return (
      isOpen &&
      !isColumnCalledKey(first) &&
      others.every((it) => /^\w+(?: (?:asc|desc))?$/i.test(it))
    );
  }

  #addPart(part: string): void {
    if (ONLY_MARKS.test(part)) return this.markLast(part);
    if (this.markUnique(part) || this.#indexes.readLocal(part)) return;
    const value = this.#valueOf(part);
    if (value !== undefined) return this.#addValue(value);
    const [, label, key = ""] = STORE_KEY.exec(part) ?? [];
    const [, checked, values = ""] = CHECK.exec(part) ?? [];
    const partition = /^\((\w+(?:, ?\w+)*)\)$/.exec(part)?.[1];
    if (isColumnCalledKey(part)) return this.addColumn(part);
    if (label !== undefined) this.#addStoreKey(label, key);
    else if (partition !== undefined && this.columns.length === 0)
      this.#addStoreKey("partition", partition);
    else if (KEY_LINE.test(part) || INDEX_CLAUSE.test(part)) this.addKeys(part, "index");
    else if (checked === undefined) return this.addColumn(part);
    else {
      this.#last = this.#indexOf(checked);
      this.describeLast(values);
    }
    this.#last = undefined;
  }

  /** Without a key before it, or with a type after it, `value` is a column like any other. So is `attrs: json`. */
  #valueOf(text: string): string | undefined {
    const value = STORE_VALUE.exec(text)?.[1];
    if (value === undefined || DOCUMENT_TYPE.test(value)) return undefined;
    if (!/^value/i.test(text)) return value;
    const hasKey = this.hasStoreKey() || this.columns.some(({ isPrimary }) => isPrimary);
    const isType = describesColumn(value) && !/^\w+ ?(?:of |\{)/.test(value);
    return hasKey && !isType ? value : undefined;
  }

  #addValue(value: string): void {
    for (const part of valueColumns(value)) {
      if (STORE_VALUE.test(part)) this.addColumn(part);
      else this.#addPart(part);
    }
  }

  /** Such a key is often the only place where its columns are named. */
  #addStoreKey(label: string, text: string): void {
    const isPrimary = /^(?:pk|primary|composite)/i.test(label);
    const kind = kindOfStoreKey(label);
    if (kind === "sort") this.#hasSortKey = true;
    const [key = "", ...value] = text.split(/ ?(?:[-=]+>|→) ?/);
    for (const name of keyColumns(key).slice(0, MAX_COLUMNS)) {
      if (this.#indexOf(name) === -1 && !/^(?:both|all|none)$/i.test(name)) this.addColumn(name);
      // DynamoDB's sort key completes the primary key.
      const completes = /^sk$/i.test(label) && this.columns.some((it) => it.isPrimary);
      this.#mark(name, isPrimary || completes ? "primary" : "other");
      this.#storeKeys.add(name.toLowerCase());
    }
    this.#markKeys(key, isPrimary ? "primary" : "other");
    this.#keep({ text: key, defaultKind: kind });
    if (value.length > 0) this.#addValue(value.join(", "));
  }

  #keep(statement: KeyStatement): void {
    if (statement.text.trim() !== "" && this.#keyStatements.length < MAX_KEY_STATEMENTS)
      this.#keyStatements.push(statement);
  }

  #markKeys(text: string, defaultKind?: KeyKind): void {
    for (const clause of readKeys(text, defaultKind))
      for (const word of wordsIn(clause.text)) this.#mark(word, clause.kind);
  }

  #mark(word: string, kind: KeyKind): void {
    for (const [at, column] of this.columns.entries()) {
      if (/^(?:both|all)$/i.test(word) || column.name.toLowerCase() === word.toLowerCase()) {
        this.columns[at] = withMarks(
          column,
          kind === "primary" || kind === "unique" ? kind : "key",
        );
      }
    }
  }

  #indexOf(name: string): number {
    return this.columns.findIndex((it) => it.name.toLowerCase() === name.toLowerCase());
  }
}

/** `key varchar(7) pk`, `index: int`. */
function isColumnCalledKey(text: string): boolean {
  return describesColumn(/^(?:key|index):? \(?(.*)/i.exec(text)?.[1] ?? "");
}

/**
 * `payment_id` in `payments` or `payments_by_user`. `entry_id` in `ledger_entries` counts only as
 * the first column, since `chat_id` is not the key of `users_chats`.
 */
function isOwnId(table: string, { name, type }: WrittenColumn, at: number): boolean {
  const stem = /^(.+?)(?:uu)?id$/.exec(normalizeName(name))?.[1];
  if (stem === undefined || /\b(?:foreign|references)\b/i.test(type)) return false;
  const own = normalizeName(table.replace(/[_ ]by[_ ].*|[_ ]?meta(?:data)?$/i, ""));
  return stem === own || (at === 0 && stem.length > 2 && own.endsWith(stem));
}

function withDetail(column: WrittenColumn, words: string): WrittenColumn {
  if (words.trim() === "") return column;
  return {
    ...column,
    detail: `${column.detail ?? ""} ${words}`.trim().slice(0, MAX_DETAIL_LENGTH),
  };
}
