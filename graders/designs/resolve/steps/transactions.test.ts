import { expect, test } from "vitest";
import { editedSheet } from "../../../fixtures/design-sheet.ts";
import { withChanges } from "../../authoring/verify/design-file.ts";
import { readDesign } from "../read-design.ts";

const { subject, sheet } = editedSheet("ticket-booking", { edits: [] });

/** The transaction of each step. `lines` has the labels of steps to one database, and Mermaid's blocks. */
function transactionsIn(lines: string) {
  const diagram = lines
    .split(" | ")
    .map((it) => (/^(?:alt|opt|else|end|critical)\b/.test(it) ? it : `Web->>Main: ${it}`));
  const text = [
    "## Boxes\n| Fan | client |\n| Web | service |\n| Main | sql |",
    "## Requests\n### reserve\n```\nFan->>Web: reserve",
    ...diagram,
    "```",
  ].join("\n");
  const { steps } = readDesign(subject, withChanges(sheet, text)).paths.find(
    ({ request }) => request === "reserve",
  )!;
  return steps.slice(1).map(({ transaction }) => transaction);
}

test.each([
  ["read seats | BEGIN | read seats | write seats | COMMIT | write seats", "-aa-"],
  ["BEGIN | read seats | COMMIT | BEGIN | write seats | COMMIT", "ab"],
  ["BEGIN#59; read seats#59; COMMIT#59; write seats", "a-"],
  ["BEGIN | write seats | ROLLBACK | write seats", "a-"],
  ["BEGIN | read seats | ROLLBACK // if taken | write seats | COMMIT", "aa"],
  ["BEGIN | alt taken | ROLLBACK | read seats | else free | write seats | COMMIT | end", "-a"],
  ["BEGIN | alt free | COMMIT | else taken | write seats | ROLLBACK | end | read seats", "a-"],
  ["BEGIN | SAVEPOINT s | write seats | ROLLBACK TO s | write seats | COMMIT", "aa"],
  ["BEGIN | write seats | opt duplicate | COMMIT | end | write seats | COMMIT", "aa"],
  ["BEGIN | write seats | opt duplicate | COMMIT | end | write seats", "a-"],
  ["write seats | opt duplicate | COMMIT | end | write seats | COMMIT", "aa"],
  ["read seats | write seats | COMMIT | write seats", "aa-"],
  ["critical transaction | read seats | write seats | end | write seats", "aa-"],
])("%s has the transactions %s", (lines, expected) => {
  const all = transactionsIn(lines).map((it) => it?.line);
  const starts = [...new Set(all)].filter((it) => it !== undefined);
  expect(all.map((line) => (line ? "ab"[starts.indexOf(line)] : "-")).join("")).toBe(expected);
});

test.each([
  ["BEGIN ISOLATION LEVEL SERIALIZABLE | write seats", { isolation: "serializable" }],
  [
    "BEGIN | SET TRANSACTION ISOLATION LEVEL REPEATABLE READ | write seats",
    { isolation: "repeatable read" },
  ],
  [
    "SET TRANSACTION ISOLATION LEVEL READ COMMITTED | START TRANSACTION | write seats",
    { isolation: "read committed" },
  ],
  ["critical repeatable read transaction | write seats | end", { isolation: "repeatable read" }],
  ["SET TRANSACTION ISOLATION LEVEL SERIALIZABLE | write seats", { isolation: "serializable" }],
  ["critical serializable | write seats | end", { isolation: "serializable" }],
  ["MULTI | write seats | EXEC", { isQueued: true }],
])("%s", (lines, expected) => expect(transactionsIn(lines)).toMatchObject([expected]));
