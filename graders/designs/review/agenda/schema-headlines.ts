import { asSentence } from "../../text/phrases.ts";
import type { Headline, Headlines } from "./headline.ts";

const scans = (p: { box: string; table: string }): Headline => [
  `A lookup scans \`${p.table}\` in ${p.box}`,
  "No key leads a request straight to the rows that it needs.",
];

/** For the findings about tables and operations. */
export const SCHEMA_HEADLINES: Headlines = {
  "table-absent": (p) => [`The ${p.data} have no table`, "The requests cannot work without them."],
  "column-missing": (p) => [`\`${p.table}\` forgets something`, `No column holds ${p.holds}.`],
  "rows-in-one-row": (p) => [
    `One row of \`${p.table}\` grows forever`,
    "Every small change rewrites it, until the store refuses.",
  ],
  "key-too-narrow": (p) => [
    `\`${p.table}\` refuses good rows`,
    "Many of its rows have the same key.",
  ],
  "identity-not-unique": (p) => [
    `A duplicate slips into \`${p.table}\``,
    "Two requests can both insert what may exist only once.",
  ],
  "no-key-refuses-duplicate": (p) => [
    `A duplicate slips into \`${p.table}\``,
    "A second attempt adds a second row.",
  ],
  "link-missing": (p) => [
    `The ${p.data} lose their ${p.other}`,
    "No request can tell which rows belong together.",
  ],
  "money-inexact": (p) => ["The sums drift", `\`${p.column}\` cannot hold 0.10 exactly.`],
  "id-too-small": (p) => [`\`${p.table}\` runs out of IDs`, "From then on, every insert fails."],
  "file-in-row": (p) => [`Files swamp \`${p.table}\``, "They crowd its rows out of memory."],
  "lookup-scans": scans,
  "lookup-by-wrong-key": scans,
  "lookup-lacks-partition": scans,
  "range-read-scans": scans,
  "lookup-unsorted": (p) => [
    "One read sorts a whole history",
    `It takes all of those rows from ${p.box}, however few are wanted.`,
  ],
  "secret-stored": (p) => [
    "A backup gives secrets away",
    `Whoever reads \`${p.table}\` can use what is in \`${p.column}\`.`,
  ],
  "username-not-unique": () => [
    "Two users get one name",
    "Both find it free before either has it.",
  ],
  "operation-missing": (p) => [`No client can do “${p.label}”`, "Your API has no such operation."],
  "operation-lacks-input": (p) => [
    `\`${p.operation}\` cannot do its job`,
    `The server never learns the ${p.role}.`,
  ],
  "operation-lacks-output": (p) => [
    `\`${p.operation}\` leaves its client stuck`,
    `The client never learns the ${p.role}.`,
  ],
  "operation-returns-everything": (p) => [
    `\`${p.operation}\` grows without limit`,
    "Its response gets larger and slower with the list.",
  ],
  "operation-lacks-cursor": (p) => [
    "Nobody gets past the first page",
    `\`${p.operation}\` always starts at the top.`,
  ],
  "operation-pages-by-offset": (p) => [
    "Pages repeat or skip items",
    `New items shift the list between two calls of \`${p.operation}\`.`,
  ],
  "operation-writes-by-get": (p) => [
    "A crawler can change your data",
    `\`${p.operation}\` looks like a harmless read.`,
  ],
  "operation-wrong-status": (p) => [
    `\`${p.operation}\` misleads its client`,
    `${p.status} does not say what has happened.`,
  ],
  "operation-harmful-status": (p) => [`The ${p.status} backfires`, asSentence(p.consequence)],
  "operation-believes-caller": (p) => [
    "Anybody can act as any user",
    `\`${p.operation}\` believes whatever \`${p.field}\` says.`,
  ],
  "operation-takes-too-much": (p) => [
    `\`${p.operation}\` takes too much`,
    `Your servers should not get \`${p.field}\` from the caller.`,
  ],
  "operation-unsafe-to-retry": (p) => [
    `\`${p.operation}\` happens twice`,
    "A reply is lost, and the retry looks like a new request.",
  ],
  "max-age-unreadable": (p) => ["A TTL has an unknown unit", `kata cannot read "${p.written}".`],
  "operation-kept-too-long": (p) => [
    "Devices keep an old answer",
    `\`${p.operation}\` lets them keep it longer than the task allows.`,
  ],
};
