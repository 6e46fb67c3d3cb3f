import { formatQuantity } from "../../quantity/format-quantity.ts";
import { type Message, type Messages, inEveryFace, inNotation } from "../../text/message.ts";

const DAY_SECONDS = 86_400;

/** About the tables of a data model. */
export const DATA_MODEL = {
  "data-model-empty": ({ tables }: { tables: readonly string[] }): Message => ({
    what: `No table was read yet. You need ${tables.join(", ")}.`,
    action: {
      ...inNotation("Write each on a line of its own, like `orders(id pk, userId, total)`."),
      app: "Under Sheet, write each on a line of its own, like `orders(id pk, userId, total)`.",
    },
  }),
  "too-many-tables": ({ max }: { max: number }): Message => ({
    what: `Only the first ${max} tables were read.`,
  }),
  "too-many-columns": ({ table, max }: { table: string; max: number }): Message => ({
    what: `Only the first ${max} columns of ${table} were read.`,
  }),
  "too-few-columns": (p: {
    found: number;
    wanted: number;
    tables: readonly string[];
  }): Message => ({
    what: `Your tables have ${p.found} of the ${p.wanted} columns that the requests need, and a pass needs at least half.`,
    action: inEveryFace(
      `Add the columns that the requests store, show and look up to these tables: ${p.tables.join(", ")}.`,
    ),
  }),
  "table-missing": (): Message => ({
    what: "kata found no table for this data.",
    action: inEveryFace("Add a table with this name."),
  }),
  "table-unmatched": (): Message => ({
    what: "None of your tables has this name. Say which table holds this data when kata asks you.",
  }),
  "column-unmatched": (): Message => ({
    what: "kata cannot tell from the names what some of these columns hold. Say what they hold when kata asks you.",
  }),
  "table-merged": (): Message => ({
    what: "This data is mixed into another table, but it needs a table of its own.",
  }),
  "table-lacks-columns": ({ count }: { count: number }): Message => ({
    what:
      count === 1
        ? "kata expected one more column in this table, and did not find it by its name."
        : `kata expected ${count} more columns in this table, and did not find them by their names.`,
    action: {
      terminal: "To see which, add --reveal.",
      app: "Think of what the requests show, look up and sort by.",
    },
  }),
  "table-lacks-named-columns": ({ columns }: { columns: readonly string[] }): Message => ({
    what: `kata did not find these columns: ${columns.join(", ")}.`,
    action: inEveryFace(
      `If one of them has another name, add a line like \`myTable.myColumn holds the ${columns[0]}\`.`,
    ),
  }),
  "table-lacks-primary-key": (): Message => ({
    what: "This table has no primary key.",
    action: inEveryFace(
      "Write `pk` after the column or columns that identify a row, as in `id pk`.",
    ),
  }),
  "table-lacks-index": (): Message => ({
    what: "This table lacks an index.",
    action: inEveryFace(
      "Write `index` after the column that its rows are looked up by, as in `customerId index`.",
    ),
  }),
  "table-lacks-named-index": ({ columns }: { columns: readonly string[] }): Message => ({
    what: `This table has no way to find rows by ${columns.join(", ")}.`,
  }),
  "table-fails-request": (): Message => ({
    what: "The keys of this table do not work for one of the requests.",
  }),
  "table-unreadable": (): Message => ({
    what: "This line was not read as a table.",
    action: inEveryFace("Write it as `name(column, column, …)`."),
  }),
  "table-unordered": ({ table }: { table: string }): Message => ({
    what: `The table ${table} has nothing to sort by, such as a time, a sequence or a score.`,
  }),
  "key-of-unknown-table": ({ table }: { table: string }): Message => ({
    what: `There is no table "${table}" above this line.`,
  }),
  "key-without-table": (): Message => ({
    what: "This line was not read.",
    action: inEveryFace("Name its table on the line above."),
  }),
  "key-overflows-in-time": ({
    column,
    type,
    max,
    perDay,
  }: {
    column: string;
    type: string;
    max: number;
    perDay: number;
  }): Message => ({
    what: `At your ${formatQuantity(perDay, "count")} a day, \`${column} ${type}\` overflows at ${formatQuantity(max, "count")} after ${formatQuantity((max / perDay) * DAY_SECONDS, "duration")}.`,
    action: inEveryFace("Use 64 bits."),
  }),
  "key-overflows": ({
    column,
    type,
    max,
    rows,
  }: {
    column: string;
    type: string;
    max: number;
    rows: number;
  }): Message => ({
    what: `You expect ${formatQuantity(rows, "count")} rows, but \`${column} ${type}\` overflows at ${formatQuantity(max, "count")}.`,
    action: inEveryFace("Use 64 bits."),
  }),
  "key-too-short": ({
    column,
    type,
    length,
  }: {
    column: string;
    type: string;
    length: number;
  }): Message => ({ what: `\`${column} ${type}\` is too short for keys of ${length} characters.` }),
  "column-holds-media": ({
    table,
    column,
    type,
  }: {
    table: string;
    column: string;
    type: string;
  }): Message => ({
    what: `\`${table}.${column} ${type}\` keeps media in a table.`,
    action: inEveryFace("Keep media in an object store, and its URL here."),
  }),
  "column-grows-without-bound": ({
    table,
    column,
  }: {
    table: string;
    column: string;
  }): Message => ({
    what: `\`${table}.${column}\` grows without bound in one row.`,
    action: inEveryFace("Give it its own table."),
  }),
} satisfies Messages;
