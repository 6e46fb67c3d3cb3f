import { expect, test } from "vitest";
import { type WriteCase, writeFindings } from "../../../fixtures/write-findings.ts";

const RECORD =
  "Tweet service->>Tweets DB: write attempts [key=caller, onConflict=continue] a retry gets the same tweet ID";
const TWICE = ["written-twice"];

test.for<WriteCase>([
  ["not written", "twitter", [[RECORD, ""]], TWICE],
  ["not keyed", "twitter", [[RECORD, RECORD.replace("caller", "none")]], TWICE],
  ["not awaited", "twitter", [[RECORD, RECORD.replace("->>", "-)")]], TWICE],
  ["without a column", "twitter", [["clientId pk, ", ""]], TWICE],
  ["with a column that is not unique", "twitter", [["clientId pk", "clientId"]], TWICE],
  ["with another name for the column", "twitter", [["clientId pk", "token pk"]], []],
  [
    "in a cache, without a table",
    "twitter",
    [["Tweets DB: write attempts", "Tweet cache: write seen"]],
    [],
  ],
  ["in the transaction, without a column", "whatsapp", [["clientMessageID pk, ", ""]], TWICE],
])("%s", ([, slug, edits, expected]) => {
  expect(writeFindings(slug, edits)).toEqual(expected);
});
