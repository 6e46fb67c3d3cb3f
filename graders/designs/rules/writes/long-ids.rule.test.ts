import { expect, test } from "vitest";
import { gradeWorksheet } from "../../../worksheets/grade-worksheet.ts";
import { answerSheet } from "../../../fixtures/answer-sheet.ts";
import { SHORTENER } from "../../../fixtures/round-sheets.ts";
import { gatesOf } from "../../../fixtures/toy-design.ts";
import { parseWorksheet } from "../../sheet/document/parse-worksheet.ts";

test.each([
  ["uuid", 7, 2, "id-too-long"],
  ["uuid, mode=insert", 7, 2, "id-too-long"],
  ["uuid", 11, 2, "id-too-long"],
  ["snowflake", 7, 2, "id-too-long"],
  ["snowflake", 10, 2, "id-too-long"],
  ["snowflake", 11, 2, undefined],
  ["uuid", 7, 1, undefined],
  ["snowflake", 7, 1, undefined],
  ["natural", 7, 2, "known-flaw"],
  ["counter", 7, 2, undefined],
  ["short-random, mode=insert", 7, 2, undefined],
  ["short-hash, mode=insert", 7, 2, undefined],
  ["clock, mode=overwrite", 7, 2, "id-collision"],
  ["local-counter, mode=overwrite", 7, 2, "id-collision"],
])("id=%s for a key of %i characters, in edition %i: %s", (id, length, edition, rule) => {
  const text = answerSheet({ keyLength: `${length}` }, 3)
    .replace(/\[id=[^\]]*\]/, `[id=${id}]`)
    .replace(/^edition: .*/m, `edition: ${edition}`);
  const { design, reached } = gradeWorksheet(SHORTENER, parseWorksheet(text), {
    hints: false,
    threshold: 60,
  });
  const [fault] = design!.checks.find((it) => it.id === "request.shorten")!.faults;
  expect([fault?.rule, reached]).toEqual([rule, rule === undefined]);
});

test.each([
  ["2 ^ 63", ["id-too-long"]],
  ["2 ^ 64", []],
])("a 64-bit ID for one of %s keys", (possibleIds, rules) => {
  const putTask = { creates: ["rows"], possibleIds };
  const gates = gatesOf({ putTask, put: "API->>DB: write rows [id=snowflake]" });
  expect(gates.map(({ rule }) => rule)).toEqual(rules);
});
