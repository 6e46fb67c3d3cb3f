import { formatQuantity } from "../../quantity/format-quantity.ts";
import { spokenCount } from "../../quantity/spoken-figures.ts";
import { type Message, type Messages, inEveryFace, inNotation } from "../../text/message.ts";

export interface Read {
  /** What the request needs, in the task's words. */
  readonly finds: string;
  readonly box: string;
  readonly table: string;
}

export interface FailedRead extends Read {
  readonly entity: string;
  readonly rows: number;
  /** The columns of the key that the candidate has picked. */
  readonly key: readonly string[];
}

export interface Role {
  readonly table: string;
  readonly role: string;
  readonly holds: string;
}

export interface Keyed {
  readonly table: string;
  readonly key: readonly string[];
}

export interface TableColumn {
  readonly table: string;
  readonly column: string;
}

const ADD_ANSWER = inNotation("Add the line that fits to your data model.");
const KEY_REPAIR = {
  hint: "Start a key with the value that the request already has.",
  lesson: "indexes",
  action: inEveryFace(
    "Add an index to the table, written as `index (firstColumn, secondColumn)`, or add a second table with that key. To be asked again, delete your answer from the data model.",
  ),
} as const;

function scanOf({ finds, box, table, rows }: FailedRead): string {
  return `To find ${finds}, ${box} has to read all ${spokenCount(Number(rows.toPrecision(2)))} rows of \`${table}\`.`;
}

/** About how the requests use the tables of a data model. */
export const LOOKUPS = {
  "ask-table": ({ data }: { data: string }): Message => ({
    what: `Which of your tables holds the ${data}?`,
    action: ADD_ANSWER,
  }),
  "ask-table-column": ({ table, holds }: Role): Message => ({
    what: `Which column of \`${table}\` holds ${holds}?`,
    action: ADD_ANSWER,
  }),
  "ask-lookup": ({ request, finds, box, table }: Read & { request: string }): Message => ({
    what: `The request “${request}” needs ${finds}. How does ${box} find the right rows in \`${table}\`?`,
    action: ADD_ANSWER,
  }),
  "ask-sort-key": (p: { table: string; data: string; key: readonly string[] }): Message => ({
    what: `The primary key of \`${p.table}\` is only \`${p.key.join(", ")}\`, and many ${p.data} have the same value there. What tells them apart?`,
    action: ADD_ANSWER,
  }),
  "table-absent": ({ data }: { data: string }): Message => ({
    what: `Your data model has no table for the ${data}.`,
    why: "The requests cannot work without this data.",
    action: inEveryFace(`Add a table called \`${data}\`, with its columns and its primary key.`),
  }),
  "column-missing": ({ table, role, holds }: Role): Message => ({
    what: `No column of \`${table}\` holds ${holds}.`,
    why: "The requests cannot work without that column.",
    action: inEveryFace(`Add a column called \`${role}\` to that table.`),
  }),
  "column-has-two-roles": ({ table, column }: { table: string; column: string }): Message => ({
    what: `This line does not count, because an earlier line says that \`${table}.${column}\` holds something else.`,
    action: inEveryFace("Give each of the two its own column."),
  }),
  "rows-in-one-row": ({
    data,
    table,
  }: {
    entity: string;
    data: string;
    table: string;
  }): Message => ({
    what: `One row of \`${table}\` holds all of its ${data}, so that row grows without limit.`,
    why: "A store limits the size of a row, and every small change rewrites the whole row.",
    hint: "Use one row for each item, and key it by the parent first and by the item second.",
    lesson: "indexes",
    action: inEveryFace("Write such a table like `lines(orderId pk, lineId pk, quantity)`."),
  }),
  "lookup-scans": (read: FailedRead): Message => ({
    what: scanOf(read),
    why: "A scan gets slower with every row that is added, and this one runs for every request.",
    ...KEY_REPAIR,
  }),
  "lookup-by-wrong-key": (read: FailedRead): Message => ({
    what: scanOf(read),
    why: `The key \`(${read.key.join(", ")})\` does not help, because the rows that the request needs are scattered all over it.`,
    ...KEY_REPAIR,
  }),
  "lookup-lacks-partition": (read: FailedRead): Message => ({
    what: scanOf(read),
    why: "A key-value store needs the whole partition key to find a partition, and the request knows only a part of that key.",
    ...KEY_REPAIR,
    hint: "Partition by what the request knows, and move the other columns into the sort key.",
  }),
  "lookup-unsorted": ({ finds, box, key }: FailedRead): Message => ({
    what: `To find ${finds}, ${box} has to read and sort the whole history, however little of it is wanted.`,
    why: `The key \`(${key.join(", ")})\` keeps those rows together, but not in order of time.`,
    ...KEY_REPAIR,
    hint: "Put the column to sort by right after the value that the request already has.",
  }),
  "ask-key-repeats": ({ table, key, question }: Keyed & { question: string }): Message => ({
    what: `\`${table}\` allows only one row for each \`${key.join(", ")}\`. ${question}`,
    action: ADD_ANSWER,
  }),
  "key-too-narrow": ({ table, key, data }: Keyed & { entity: string; data: string }): Message => ({
    what: `\`${table}\` allows only one row for each \`(${key.join(", ")})\`, but many rows of the ${data} have the same value there.`,
    why: "A primary or unique key refuses the second row, or lets it overwrite the first.",
    hint: "A key needs every column that it takes to tell two rows apart.",
    lesson: "indexes",
    action: inEveryFace(
      "Widen that key, as in `lines(orderId pk, lineId pk)`. If it is only for finding rows, make it an `index`.",
    ),
  }),
  "identity-not-unique": ({ table, key }: Keyed & { entity: string }): Message => ({
    what: `Nothing keeps two rows of \`${table}\` from having the same \`(${key.join(", ")})\`.`,
    why: "The task allows only one such row, and two requests can both check for it before either writes.",
    action: inEveryFace(
      `Add \`unique (${key.join(", ")})\` to that table, or make that its primary key.`,
    ),
  }),
  "ask-id-source": ({ step, table, column }: TableColumn & { step: string }): Message => ({
    what: `The step \`${step}\` relies on \`${table}\` to recognize a duplicate, and only the key \`${column}\` could do that. Where does that ID come from?`,
    action: ADD_ANSWER,
  }),
  "no-key-refuses-duplicate": (p: { entity: string; step: string; table: string }): Message => ({
    what: `The step \`${p.step}\` relies on \`${p.table}\` to recognize a duplicate, but no key of that table does.`,
    why: "A second write has a new ID or a new time, so it adds a second row.",
    hint: "Make the columns unique that both writes have in common.",
    action: inEveryFace("Add such a key to the table, like `unique (orderId, productId)`."),
  }),
  "ask-link": ({ data, other }: { data: string; other: string }): Message => ({
    what: `Which column links the ${data} to their ${other}?`,
    action: ADD_ANSWER,
  }),
  "link-missing": ({ data, other }: { data: string; other: string }): Message => ({
    what: `No column links the ${data} to their ${other}.`,
    why: "The requests cannot tell which rows belong together.",
    action: inEveryFace("Add the ID of one table to the other, or add a table that has both IDs."),
  }),
  "money-inexact": ({ table, column }: TableColumn): Message => ({
    what: `\`${table}.${column}\` keeps money as a floating-point number.`,
    why: "Such a number cannot hold 0.10 exactly, so sums drift and no longer match.",
    action: inEveryFace("Use whole cents in a `bigint`, or a `decimal`."),
  }),
  "id-too-small": (p: TableColumn & { rows: number; max: number }): Message => ({
    what: `\`${p.table}.${p.column}\` runs out of IDs after at most ${formatQuantity(Number(p.max.toPrecision(2)), "count")} rows, and the task has about ${formatQuantity(Number(p.rows.toPrecision(1)), "count")}.`,
    why: "From then on, every insert fails.",
    action: inEveryFace("Use a `bigint` or a `uuid`."),
  }),
  "file-in-row": ({ table, column }: TableColumn): Message => ({
    what: `\`${table}.${column}\` keeps a file's bytes in a database row.`,
    why: "Files crowd the rows out of the database's memory, and slow down every replica and backup.",
    action: inEveryFace("Keep the file in an object store, and only its key or URL in this table."),
  }),
  "key-without-order": ({ table, finds }: { table: string; finds: string }): Message => ({
    what: `The key of \`${table}\` finds ${finds}, but not in order, so the store has to sort the rows on every read.`,
    action: inEveryFace(
      "Add the column to sort by to that key, as in `index (firstColumn, columnToSortBy)`.",
    ),
  }),
} satisfies Messages;
