import { splitOutside } from "../../text/brackets.ts";
import { describesColumn, readColumn, withMarks } from "./read-column.ts";
import type { WrittenColumn, WrittenEntity } from "./written-entity.ts";

const MAX_COLUMNS = 60;

/** A line about keys, not a column: `PRIMARY KEY (a, b)`, `@@index([a])`, `Partition key: a`. */
export const KEY_LINE =
  /^(?:@@|(?:constraint \S+ )?(?:(?:primary|foreign|composite|partition|clustering|sort|shard|range|hash) key|(?:partition|shard|index)(?:ed)? (?:by|on)|unique|indexe?s?|key|pk|sk|gsi)\b(?: \w+)? ?[:(=]|(?:partition(?:ed)?|shard(?:ed)?|index(?:ed)?|gsi) (?:by|on) )/i;
/** `hash: string, pk`: applies to the previous column. */
const ONLY_MARKS = /^\(?(?:pk|primary(?: key)?|fk|uk|unique|index(?:ed)?|not null|nullable)\)?$/i;
const PRIMARY_WORD = /^(?:primary|pk|composite|@@id)$/i;
const OTHER_WORD =
  /^(?:@@)?(?:partition\w*|shard\w*|index\w*|unique|sort\w*|clustering|fk|foreign|secondary|gsi|sk|range)$/i;

/** An entity that is still being parsed. */
export class EntityDraft {
  readonly name: string;
  readonly line: number;
  readonly columns: WrittenColumn[] = [];
  readonly #isTypeFirst: boolean;

  constructor(name: string, line: number, isTypeFirst = false) {
    this.name = name;
    this.line = line;
    this.#isTypeFirst = isTypeFirst;
  }

  /** Adds comma-separated columns, and any table-level keys among them. */
  addColumns(text: string): void {
    for (const part of splitOutside(text)) {
      if (ONLY_MARKS.test(part)) this.markLast(part);
      else if (KEY_LINE.test(part) && !isColumnCalledKey(part) && this.#namesColumn(part))
        this.addKeys(part, "other");
      else this.addColumn(part);
    }
  }

  addColumn(text: string): void {
    // Prisma's relation fields are views of other tables, and `Note` is DBML's comment.
    if (/^(?:@@|Note:)/.test(text) || this.columns.length >= MAX_COLUMNS) return;
    const relation = /@relation\(.*fields: ?\[(.*?)\]/.exec(text)?.[1];
    if (relation !== undefined) return this.addKeys(relation, "other");
    const column = readColumn(text, this.#isTypeFirst);
    if (column !== undefined) this.columns.push(column);
  }

  /** Applies the key markers in a comment or description to the last column. */
  markLast(words: string): void {
    const last = this.columns.pop();
    if (last !== undefined) this.columns.push(withMarks(last, words));
  }

  /**
   * Parses `pk hash, index userID`, where each keyword applies to the names after it.
   * @param defaultKind applies to names before the first keyword
   */
  addKeys(text: string, defaultKind?: "primary" | "other"): void {
    let current = defaultKind;
    for (const word of wordsOf(text.replace(/\breferences\b.*/i, ""))) {
      if (PRIMARY_WORD.test(word)) current = "primary";
      else if (OTHER_WORD.test(word)) current = "other";
      else if (current !== undefined) this.#mark(word, current === "primary");
    }
  }

  /** If no primary key is marked, it is `id`, or the partition and sort keys. */
  finish(): WrittenEntity {
    const { name, line, columns } = this;
    const isImplied = (column: WrittenColumn): boolean =>
      /^_?id$/i.test(column.name) || /\b(?:partition|clustering|sort) key/i.test(column.type);
    if (columns.some(({ isPrimary }) => isPrimary)) return { name, line, columns };
    return { name, line, columns: columns.map((it) => (isImplied(it) ? withMarks(it, "pk") : it)) };
  }

  #mark(word: string, isPrimary: boolean): void {
    for (const [at, column] of this.columns.entries()) {
      if (/^(?:both|all)$/i.test(word) || column.name.toLowerCase() === word.toLowerCase()) {
        this.columns[at] = withMarks(column, isPrimary ? "pk" : "key");
      }
    }
  }

  /** `PK: userId` marks the column if it exists, and adds it otherwise. */
  #namesColumn(text: string): boolean {
    const words = new Set(wordsOf(text.toLowerCase()));
    return (
      !/^(?:pk|sk):/i.test(text) || this.columns.some(({ name }) => words.has(name.toLowerCase()))
    );
  }
}

/** `key varchar(7) pk`, `index: int`. */
function isColumnCalledKey(text: string): boolean {
  return describesColumn(/^(?:key|index):? \(?(.*)/i.exec(text)?.[1] ?? "");
}

function wordsOf(text: string): string[] {
  return text.split(/[^\p{L}\p{N}_@]+/u).filter(Boolean);
}
