import { inEveryFrontEnd, type Message } from "../../text/message.ts";
import { defineMessage } from "../rule.ts";
import { type ColumnReading, readingsSentence } from "./column-readings.ts";
import { ADD_ANSWER } from "./missing-data.ts";

interface Role {
  readonly table: string;
  readonly role: string;
  readonly holds: string;
}

export const MISSING_DATA_MESSAGES = {
  "ask-table": defineMessage({
    word: ({ data }: { data: string }): Message => ({
      what: `Which of your tables holds the ${data}?`,
      action: ADD_ANSWER,
    }),
    examples: [{ data: "messages" }],
  }),
  "ask-table-column": defineMessage({
    word: ({ table, holds }: Role): Message => ({
      what: `Which column of \`${table}\` holds ${holds}?`,
      action: ADD_ANSWER,
    }),
    examples: [{ table: "room_events", role: "chatID", holds: "the chat" }],
  }),
  "table-absent": defineMessage({
    word: ({ data }: { data: string }): Message => ({
      what: `Your data model has no table for the ${data}.`,
      why: "The requests cannot work without this data.",
      action: inEveryFrontEnd(
        `Add a table called \`${data}\`, with its columns and its primary key.`,
      ),
    }),
    headline: (p) => [`The ${p.data} have no table`, "The requests cannot work without them."],
    examples: [{ data: "follows" }],
  }),
  "column-missing": defineMessage({
    skill: "data-modeling",
    /** `readings` are given if kata inferred the gap from column names, without an answer. */
    word: ({
      table,
      role,
      holds,
      readings = [],
    }: Role & { readings?: readonly ColumnReading[] }): Message => ({
      what: `No column of \`${table}\` holds ${holds}.`,
      why: `A complete design stores that value. ${readingsSentence(readings)}`.trim(),
      action: inEveryFrontEnd(
        readings.length === 0
          ? `Add a column called \`${role}\` to that table.`
          : `Add a column called \`${role}\` to that table. If kata has misread a column, add a line like \`${table}.myColumn holds the ${role}\`.`,
      ),
    }),
    headline: (p) => [`\`${p.table}\` lacks a column`, `No column holds ${p.holds}.`],
    examples: [
      { table: "room_events", role: "chatID", holds: "the chat" },
      {
        table: "room_events",
        role: "chatID",
        holds: "the chat",
        readings: [{ column: "author", role: "senderID", holds: "the sender" }],
      },
    ],
  }),
  "rows-in-one-row": defineMessage({
    skill: "data-modeling",
    word: ({ data, table }: { entity: string; data: string; table: string }): Message => ({
      what: `One row of \`${table}\` holds all of its ${data}, so that row grows without limit.`,
      why: "A store limits the size of a row, and every small change rewrites the whole row.",
      hint: "Use one row for each item, and key it by the parent first and by the item second.",
      lesson: "indexes",
      action: inEveryFrontEnd("Write such a table like `lines(orderId pk, lineId pk, quantity)`."),
    }),
    headline: (p) => [
      `One row of \`${p.table}\` grows forever`,
      "Every small change rewrites it, until it exceeds the store's size limit.",
    ],
    examples: [{ entity: "messages", data: "messages", table: "chats" }],
  }),
};
