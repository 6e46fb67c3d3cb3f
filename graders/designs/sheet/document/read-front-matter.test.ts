import { expect, test } from "vitest";
import { textOf } from "../../review/wording/word.ts";
import { setField } from "./front-matter-fields.ts";
import { readFrontMatter } from "./read-front-matter.ts";

const REQUIRED = "kata-worksheet: 3\nsystem: url-shortener\nversion: 4\n";
const FRONT = { format: 3, system: "url-shortener", version: 4, set: {} };

function read(fields: string) {
  const said: string[] = [];
  const lines = `---\n${fields}\n---`.split("\n");
  const { front } = readFrontMatter(lines, (_, problem) => said.push(textOf(problem, "terminal")));
  return { front, said };
}

test.for([
  "Edition: 2",
  "EDITION:2",
  "edition : 2",
  "  edition: 2",
  "set: {}\n edition: 2",
  '"edition": "2"',
  "edition: “2”",
  "edition： 2",
  "edition = 2",
  "edition: 2.0",
  "edition: 2 # for week 3",
  "edition: 2\nEdition: '2'",
  "# Mine\ntags:\n  - interviews\n- edition\nauthor: Ada\nedition: 2",
])("%j is the second edition", (fields) => {
  expect(read(REQUIRED + fields)).toEqual({ front: { ...FRONT, edition: 2 }, said: [] });
});

test.for<[string, object]>([
  ["Skipped: Estimates", { areEstimatesSkipped: true }],
  ["Partial: True", { isPartial: true }],
  ["partial: no", {}],
  ["Repairs_by_kata: '2'", { repairsByKata: 2 }],
  ["Estimates: 3", { hasKeyEstimates: true }],
  ["Set: { dau: 5M }", { set: { dau: "5M" } }],
  ['set: { "dau": "5M", size = 1 KB }', { set: { dau: "5M", size: "1 KB" } }],
  ["set: {dau: 5,000,000,size: 1 KB}", { set: { dau: "5,000,000", size: "1 KB" } }],
  ["set:\n  dau: 5M # half\n  version: 7", { set: { dau: "5M", version: "7" } }],
  ['set: {\n  dau: "5M",\n}\nedition: 2', { set: { dau: "5M" }, edition: 2 }],
])("%j is read", ([fields, expected]) => {
  expect(read(REQUIRED + fields)).toEqual({ front: { ...FRONT, ...expected }, said: [] });
});

test("the required fields may have capitals, spaces and quotes too", () => {
  const fields = "  Kata Worksheet: \"3\"\n  System: URL Shortener\n  Version : '4'";
  expect(read(fields)).toEqual({ front: FRONT, said: [] });
});

test.for<[string, string]>([
  ["editon: 2", 'The line "editon: 2" of the front matter is ignored. Did you mean "edition:"?'],
  ["edition 2", 'Did you mean "edition:"?'],
  ["dau: 5M", 'The line "dau: 5M" of the front matter is ignored.'],
  ["edition: second", 'and not "second"'],
  ["Edition: 2\nedition: 1", 'both "edition: 1" and "Edition: 2"'],
  ["set: {}\nset: { dau: 5M }", 'both "set: {}" and "set: { dau: 5M }"'],
  ["set: dau 5M", '"dau 5M"'],
  ["skipped: estimate", '"skipped: estimates"'],
  ["Estimates: done", '"estimates: 3"'],
  ["partial: maybe", '"maybe"'],
])("%j is not used, and the report says so", ([fields, text]) => {
  expect(read(REQUIRED + fields)).toEqual({ front: FRONT, said: [expect.stringContaining(text)] });
});

test("a field that is set replaces every spelling of it", () => {
  const sheet = "---\r\nEdition : 1\r\nset: {}\r\n edition: 3\r\n---\r\nEdition: mine\r\n";
  expect(setField(sheet, "edition", "2")).toBe(
    "---\r\nset: {}\r\nedition: 2\r\n---\r\nEdition: mine\r\n",
  );
});
