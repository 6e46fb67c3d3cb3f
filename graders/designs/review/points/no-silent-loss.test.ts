import { gradeWorksheet } from "../../../worksheets/grade-worksheet.ts";
import { judgeMark } from "../../../compat/format-1/judge-mark.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";
import { decodeWorksheet } from "../../sheet/document/decode-worksheet.ts";
import { parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";

const twitter = loadSystem(PACKAGE_ROOT, "twitter");
const SHEET = readFileSync(join(PACKAGE_ROOT, "graders/fixtures/keyword-worksheet.md"), "utf8");
const FENCE = /^```(\w+)\n([^`]*)```$/gm;

const grade = (text: string) =>
  gradeWorksheet(twitter, parseWorksheet(text), { hints: true, threshold: 60 });
const points = (text: string) => {
  const { estimates, diagram, api, dataModel, hints } = grade(text);
  return [estimates, diagram, api, dataModel, hints].map((part) => part?.points);
};
const rules = (text: string) => {
  const { problems, remarks } = grade(text);
  return [...problems, ...remarks].map(({ rule }) => rule);
};

describe("a sheet keeps all its points with", () => {
  test.each<[string, string]>([
    ["text below empty fences", SHEET.replace(FENCE, "```$1\n```\n$2")],
    [
      "text above the markers",
      SHEET.replace(/(<!-- slot.*)\n\n```(\w+)\n([^`]*)```/g, "$3\n$1\n\n```$2\n```"),
    ],
    ["a new block below each empty one", SHEET.replace(FENCE, "```text\n```\n\n```sql\n$2```")],
    ["a fence in each fence", SHEET.replace(FENCE, "```text\n```$1\n$2```\n```")],
    ["a bare fence in each fence", SHEET.replace(FENCE, "```$1\n```\n$2```\n```")],
    ["no fences", SHEET.replace(FENCE, "$2")],
    ["fences that never close", SHEET.replace(FENCE, "```$1\n$2")],
    ["no markers", SHEET.replace(/<!-- slot.*/g, "")],
    ["IDs without backticks", SHEET.replace(/^\| `(\w+)`/gm, "| $1")],
    ["no outer pipes", SHEET.replace(/^\| (.*)\|$/gm, "$1")],
    ["a blank line in a table", SHEET.replace("| `tweetRps`", "\n| `tweetRps`")],
    [
      "tabs from a spreadsheet",
      SHEET.replace(/^\| (.*)\|$/gm, (_, row: string) => row.replaceAll("|", "\t")),
    ],
    ["non-breaking spaces", SHEET.replaceAll(" ", "\u00A0")],
  ])("%s", (_, text) => {
    expect(text).not.toBe(SHEET);
    expect(points(text)).toEqual(points(SHEET));
  });

  test.each<[string, Uint8Array]>([
    ["UTF-16", Buffer.from(`\uFEFF${SHEET}`, "utf16le")],
    ["UTF-16 without a BOM", Buffer.from(SHEET, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\uFEFF${SHEET}`, "utf16le").swap16()],
    ["Windows-1252", Buffer.from(SHEET.replace("| 100M ", "| 1B × 10% "), "latin1")],
  ])("%s", (_, bytes) => {
    expect(points(decodeWorksheet(bytes))).toEqual(points(SHEET));
  });
});

test.each([
  ["the page itself", "<!doctype html>\n<html>", "file-is-web-page"],
  ["a renamed column", SHEET.replace("your answer |", "result |"), "answer-column-missing"],
  ["a misspelled row", SHEET.replace("`tweetRps`", "`tweetsRps`"), "row-unknown"],
  [
    "text below a filled block",
    SHEET.replace("## Diagram", "GET /likes\n\n## Diagram"),
    "slot-has-notes",
  ],
  ["text below an empty block", SHEET.replace(FENCE, "```$1\n```\n$2"), "slot-outside-fence"],
])("the cause is named for %s", (_, text, cause) => {
  expect(rules(SHEET)).not.toContain(cause);
  expect(rules(text)).toContain(cause);
});

test('an edit in the "given" column is used and reported', () => {
  const edited = SHEET.replace(/(`dau`.*?)200M/, "$1 10M");
  expect(grade(edited).estimates.rows[0]).toMatchObject({ id: "tweetsPerDay", expected: 10e6 * 5 });
  expect(rules(edited)).toContain("assumption-edited");
});

describe("the pass mark", () => {
  const part = (earned: number, of: number) => ({ points: earned, of });

  test("is reached by points that round to it", () => {
    const mark = (estimates: number) =>
      judgeMark(
        parseWorksheet(SHEET),
        {
          estimates: part(estimates, 35),
          diagram: part(10, 20),
          api: part(10, 15),
          dataModel: part(10, 15),
        },
        60,
      );
    expect(mark(20.96).reached).toBe(true);
    expect(mark(20.94).reached).toBe(false);
  });

  test.each(["requirements", "dataModel", "api", "diagram", "decisions", "bottlenecks"])(
    "needs something in %s",
    (slot) => {
      const text = SHEET.replace(
        new RegExp(`(slot: ${slot} -->\\s+\`\`\`\\w+\\n)[^\`]*`),
        "$1TODO\n",
      );
      const { computed, matched, emptyParts, reached } = grade(text);
      expect(computed.points + matched.points).toBeGreaterThan(51);
      expect({ emptyParts, reached }).toEqual({ emptyParts: [slot], reached: false });
    },
  );
});
