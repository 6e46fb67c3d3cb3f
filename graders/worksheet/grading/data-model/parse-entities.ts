import { followBrackets, splitOutside } from "../../text/brackets.ts";
import { type NumberedLine, numberLines } from "../../text/numbered-line.ts";
import { EntityDraft, KEY_LINE } from "./entity-draft.ts";
import { entityName, namesStore } from "./entity-name.ts";
import { Block } from "./read-block.ts";
import { describesColumn } from "./read-column.ts";
import { readTable } from "./read-table.ts";
import type { WrittenEntity } from "./written-entity.ts";

const MAX_ENTITIES = 60;
const MAX_LINE_LENGTH = 1000;

const BULLET = /^\s*(?:[-*+•]|\d{1,3}[.)])\s+/;
const COMMENT = /(?:^| )(?:--+|\/\/|\/\*|%%|#)(?= |$)|^\/\//;
const RELATION = /[|}][|o](?:--|\.\.)[|o][|{]|^Ref\b.*[<>]|^[-=_]{3,}$/;
const NAME = String.raw`["'[]?\p{L}[\p{L}\p{N}_."' -]{0,60}?["'\]]?`;
const DECLARED = new RegExp(
  String.raw`^(?:export |public |pub |data |const |let )*(create table(?: if not exists)?|table|entity|model|interface|type|class|struct|record|message|enum|datasource|generator) (${NAME})(?: (?:struct|as \w+|extends \w+))? ?(?:= ?)?(?:[({](.*))?$`,
  "iu",
);
/** `const userSchema = new Schema({`, `db.users.insertOne({`, `users: {`, `users(`. */
const OPENED = new RegExp(
  String.raw`^(?:(?:export )?const |db\.)?(${NAME})(?:\.\w+\(\[?(?=\{)| ?= ?(?:new )?[\w.]+\((?:["']\w+["'], )?(?=\{)|(?: \([^()]*\))? ?[:=]? ?(?=\{)| ?(?=\())[({](.*)$`,
  "u",
);
const LISTED = new RegExp(
  String.raw`^(${NAME})(?: ?\([^()]*\))? ?(?::|[-–—=]>?(?= )|→) ?(.*)$`,
  "u",
);
const SENTENCE =
  /^(?:(?:an?|the|each) )?(\w+) (?:(?:table|collection|entity|row) (?:with|has|stores|contains|holds)|has):? (\w.*,.*)$/i;
const OF_TABLE = /^(?:create (?:unique )?index .*?\bon|alter table) ["']?([\w.]+)["']?(.*)$/i;
const REDIS_KEY = /^(\w+):[{<](\w+)[}>](?::(\w+))? ?(?:->|→|=>?|:)? ?(?:\{([^{}]*)\})?/;

/**
 * Reads SQL, Prisma, DBML, TypeScript, documents, Mermaid's `erDiagram`, `name(col pk, …)`,
 * `name: col, …`, tables, and columns listed under a name. Sketches are seldom valid in any of these
 * languages, so this relies on brackets and indentation.
 *
 * @param firstLine the line of the file on which the text begins
 */
export function parseEntities(text: string, firstLine: number): WrittenEntity[] {
  const reader = new EntityReader(/^[ \t]*erDiagram/m.test(text));
  for (const it of numberLines(text, firstLine))
    reader.read({ ...it, text: it.text.slice(0, MAX_LINE_LENGTH) });
  return reader.finish();
}

/** An entity whose columns may follow on the next lines. */
interface Heading {
  readonly draft: EntityDraft;
  readonly indent: number;
  readonly isBullet: boolean;
  /** Whether its own line listed columns, so that only deeper lines add more. */
  readonly isListed: boolean;
}

class EntityReader {
  readonly #drafts: EntityDraft[] = [];
  readonly #isErDiagram: boolean;
  #block: Block | undefined;
  #heading: Heading | undefined;
  #table: NumberedLine[] = [];
  /** The last standalone comment, which may name a document below it. */
  #caption: NumberedLine | undefined;
  #isAfterBlank = false;

  constructor(isErDiagram: boolean) {
    this.#isErDiagram = isErDiagram;
  }

  read({ text: raw, line }: NumberedLine): void {
    if (raw.trimStart().startsWith("|")) return void this.#table.push({ text: raw, line });
    this.#endTable();
    const words = raw
      .replace(/^#+ /, "")
      .replace(BULLET, "")
      .replace(/\/\* ?(pk|primary key) ?\*\/|\/\*[^*]*\*\/(?=.*\w)/gi, " $1")
      .replace(/\*\*|`/g, "")
      .replace(/\s+/g, " ")
      .trim();
    const [code = "", ...comments] = RELATION.test(words)
      ? []
      : words.split(COMMENT).map((it) => it.trim());
    const comment = comments.join(" ");
    // A bracket that was never closed must not swallow the tables after it.
    if (/^(?:create table|model|interface) \w+ ?[({]/i.test(code)) this.#block = undefined;
    if (this.#block !== undefined) this.#readBlock(code, comment);
    else if (code !== "") this.#readLine(code, comment, { text: raw, line });
    else if (comment !== "") this.#caption = { text: comment, line };
    this.#isAfterBlank = raw.trim() === "";
  }

  finish(): WrittenEntity[] {
    this.#endTable();
    return this.#drafts.map((draft) => draft.finish());
  }

  #readBlock(code: string, comment: string): void {
    if (this.#block?.read(code, comment) === false) this.#block = undefined;
  }

  #readLine(code: string, comment: string, at: NumberedLine): void {
    const [, table, keys = ""] = OF_TABLE.exec(code) ?? [];
    if (table !== undefined) return this.#find(entityName(table))?.addKeys(keys, "other");
    if (/^[({]/.test(code)) return this.#open(this.#draftAbove(), code.slice(1), comment);
    const heading = this.#heading;
    if (heading !== undefined && this.#belongsTo(heading, code, at.text)) {
      heading.draft.addColumns(code.replace(/^(?:columns|fields|attributes): /i, ""));
      return heading.draft.markLast(comment);
    }
    if (KEY_LINE.test(code)) return this.#drafts.at(-1)?.addKeys(code, "other");
    this.#readHead(
      code.replace(
        REDIS_KEY,
        (_, name, key, part = name, fields = "") => `${part}: ${key} pk, ${fields}`,
      ),
      comment,
      at,
    );
  }

  #belongsTo({ draft, indent, isBullet, isListed }: Heading, code: string, raw: string): boolean {
    if (
      /^\s*#|^\*\*[^*]+\*\*(?: \(.*\))?:?\s*$/.test(raw) ||
      DECLARED.exec(code)?.[3] !== undefined
    )
      return false;
    const isDeeper = indentOf(raw) > indent;
    if (isListed || (isBullet && !isDeeper)) return isDeeper;
    const hasColumns = draft.columns.length > 0;
    if (!hasColumns && isEntityLine(code)) return false;
    if (isDeeper || BULLET.test(raw)) return true;
    const isFirstColumn =
      /^(?:\w*_?id\b|\w+:? \(?(?:pk|primary))|^(?:columns|fields): /i.test(code) &&
      code.split(" ").length < 30;
    return hasColumns ? !this.#isAfterBlank && !isEntityLine(code) : isFirstColumn;
  }

  #readHead(code: string, comment: string, { text: raw, line }: NumberedLine): void {
    const [, keyword = "", declared, body] = DECLARED.exec(code) ?? [];
    if (/^(?:enum|datasource|generator)$/.test(keyword) && body !== undefined)
      return this.#open(undefined, body, comment);
    const [, opened, inside = body] = declared === undefined ? (OPENED.exec(code) ?? []) : [];
    const listed = SENTENCE.exec(code) ?? LISTED.exec(code);
    const isRemark = inside !== undefined && !/\{/.test(code) && isRemarkInParentheses(inside);
    const name = declared ?? opened;
    if (name !== undefined && inside !== undefined && !isRemark) {
      return this.#open(this.#begin(name, line, keyword === "message"), inside, comment);
    }
    const isTitle = /^[^.,]{1,50}$/.test(code);
    const [title = "", columns = ""] = /^(?:table|entity|collection):/i.test(code)
      ? [code]
      : (listed?.slice(1) ?? [name ?? (isTitle ? code : "")]);
    const draft = this.#begin(title.replace(/\(.*/, ""), line);
    if (draft === undefined) return;
    const isListed =
      columns !== "" && !namesStore(columns) && !/^\w+ \w+ \w+ \w+[^,]*$/.test(columns);
    if (isListed) draft.addColumns(columns.replace(/ and (?=\w+\.?$)/, ", "));
    this.#heading = { draft, indent: indentOf(raw), isBullet: BULLET.test(raw), isListed };
  }

  #open(draft: EntityDraft | undefined, inside: string, comment: string): void {
    this.#heading = undefined;
    this.#block = new Block(draft);
    this.#readBlock(inside.trim(), comment);
  }

  /** The entity that a bracket at the start of a line belongs to. */
  #draftAbove(): EntityDraft | undefined {
    const caption = this.#caption;
    const above = this.#heading?.draft;
    this.#caption = undefined;
    if (above?.columns.length === 0 || caption === undefined) return above;
    return this.#begin(caption.text.replace(/[(,].*/, ""), caption.line);
  }

  #begin(written: string, line: number, isTypeFirst = false): EntityDraft | undefined {
    const name = entityName(written);
    if (name === "" || this.#drafts.length >= MAX_ENTITIES) return undefined;
    const draft = new EntityDraft(name, line, isTypeFirst || this.#isErDiagram);
    this.#drafts.push(draft);
    return draft;
  }

  #find(name: string): EntityDraft | undefined {
    return this.#drafts.findLast((draft) => draft.name.toLowerCase() === name.toLowerCase());
  }

  #endTable(): void {
    if (this.#table.length === 0) return;
    readTable(this.#table, {
      above: this.#heading?.draft,
      entity: (name, line) =>
        this.#find(entityName(name)) ?? this.#begin(name.replace(/\(.*/, ""), line),
    });
    this.#table = [];
    this.#heading = undefined;
  }
}

/** `users(id, name)` and `User: id, name` are entities; `id (UUID, PK)` and `text: varchar, 280` are not. */
function isEntityLine(code: string): boolean {
  const inside = OPENED.exec(code)?.[2];
  const { end } = followBrackets(inside ?? "", 1);
  const list = LISTED.exec(code)?.[2] ?? (end === -1 ? inside : inside?.slice(0, end));
  if (list === undefined || /^(?:columns|fields|attributes):/i.test(code) || KEY_LINE.test(code))
    return false;
  return (
    (list === "" && inside !== undefined) ||
    (splitOutside(list).length > 1 && !describesColumn(list))
  );
}

/** `Users (PostgreSQL)`, `Messages (Cassandra, by chat): …`. */
function isRemarkInParentheses(inside: string): boolean {
  return (
    namesStore(inside) ||
    (/^[^()]*\) ?[:–—-]/.test(inside) && /\) ?[:–—-] ?\w+.*,|\):$/.test(inside))
  );
}

function indentOf(raw: string): number {
  return raw.length - raw.trimStart().length;
}
