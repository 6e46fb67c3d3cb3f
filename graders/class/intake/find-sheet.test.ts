import { expect, test } from "vitest";
import { answerSheet } from "../../fixtures/answer-sheet.ts";
import { BLANK_SHEET, SHORTENER } from "../../fixtures/class-sheets.ts";
import { folderWith } from "../../fixtures/folder-with.ts";
import { zipOf } from "../../fixtures/zip-of.ts";
import { readSubmissions } from "./read-submissions.ts";

const SHEET = answerSheet();
const OTHER = `${SHEET}\nSecond thoughts.`;

/** Each student with the file that would be graded, or else the status, and then the note. */
async function read(files: Record<string, string | Buffer>, source = ".") {
  const designs = [SHORTENER];
  const { submissions } = await readSubmissions(folderWith(files), source, [], { designs });
  return submissions.map(({ owners: [owner], attempts }) => {
    const found = attempts.get("designs/url-shortener");
    const what = found && ("file" in found ? found.file : found.status);
    return `${owner?.student}: ${what} ${found?.note ?? ""}`.trim();
  });
}

test("finds a sheet in a folder, in the site's zip, or alone under any name", async () => {
  expect(
    await read({
      "README.md": "# The assignment",
      "url-shortener.md": BLANK_SHEET,
      "ada/homework/final.txt": Buffer.from(`\uFEFF${SHEET}`, "utf16le"),
      "bob.zip": zipOf({
        "worksheets/url-shortener.md": SHEET,
        "worksheets/url-shortener.answers.md": OTHER,
        "worksheets/walk-throughs/url-shortener.md": OTHER,
        "mocks/20270104-0900-design/worksheet.md": OTHER,
      }),
      "cy.md": SHEET,
      "di-url-shortener.md": SHEET,
    }),
  ).toEqual([
    "ada: homework/final.txt",
    "bob: bob.zip/worksheets/url-shortener.md",
    "cy: cy.md",
    "di: di-url-shortener.md",
  ]);
});

test("a sheet in another encoding is refused alone, and no draft is graded in its place", async () => {
  const lastLine = SHEET.split("\n").length;
  expect(
    await read({
      "ada/url-shortener.md": Buffer.concat([Buffer.from(SHEET), Buffer.of(0x92)]),
      "ada/draft.md": OTHER,
      "bob.md": Buffer.from(SHEET, "utf16le"),
      "cy/url-shortener.md": SHEET,
      "cy/README.md": Buffer.from("café", "latin1"),
    }),
  ).toEqual([
    `ada: refused url-shortener.md: line ${lastLine} is not valid UTF-8; save the file as UTF-8.`,
    expect.stringMatching(/^bob: refused bob.md: line 1 has zero bytes/),
    "cy: url-shortener.md",
  ]);
});

test("reads a platform's download, and a class that was packed with its folder", async () => {
  const download = zipOf({
    "leeann_101_9001_My design.md": SHEET,
    "Zoë Ng_13_assignsubmission_file/hw.md": SHEET,
  });
  expect(await read({ "a.zip": download }, "a.zip")).toEqual([
    "Zoë Ng: hw.md",
    "leeann: My design.md",
  ]);
  expect(await read({ "week-3/ada.md": SHEET, "week-3/bob.md": SHEET })).toEqual([
    "ada: ada.md",
    "bob: bob.md",
  ]);
});

test.each([
  [{ "worksheets/url-shortener.md": BLANK_SHEET }, "missing Nothing is filled in"],
  [
    { "url-shortener.answers.md": SHEET },
    "missing url-shortener.answers.md is a copy of the model",
  ],
  [
    { "a.md": SHEET.replace("url-shortener", "uber") },
    "missing No file is a worksheet for url-shortener. a.md is for uber.",
  ],
  [{ "a.md": SHEET, "b.md": OTHER }, "refused a.md and b.md differ"],
  [{ "a.md": SHEET.slice(SHEET.indexOf("# URL")) }, "refused a.md, line 1: "],
  [{ "design.pdf": "%PDF-" }, "refused design.pdf is not Markdown"],
  [{ "a.md": "x".repeat(1_000_001) }, "refused a.md is larger than 1 MB"],
  [
    { "url-shortener.md": SHEET, "b.md": OTHER },
    "url-shortener.md Graded url-shortener.md, and not",
  ],
  [{ "url-shortener.md": BLANK_SHEET, "b.md": SHEET }, "b.md"],
  [{ "homework.answers.md": SHEET }, "homework.answers.md"],
  [
    { "draft.md": SHEET, "final.md": `Name: Ada\n${SHEET}` },
    "draft.md Another file may be the worksheet that was meant. final.md, line 1: ",
  ],
  [
    { "draft.md": SHEET, "final.md": "x".repeat(1_000_001) },
    "draft.md Another file may be the worksheet that was meant. final.md is larger than 1 MB",
  ],
  [
    { "mocks/1/worksheet.md": OTHER, "mocks/2/worksheet.md": SHEET },
    "mocks/2/worksheet.md There is no other",
  ],
  [
    {
      "mocks/20270104-0900-design/worksheet.md": OTHER,
      "interviews/url-shortener-20270105-0900/worksheet.md": SHEET,
    },
    "interviews/url-shortener-20270105-0900/worksheet.md There is no other",
  ],
  [
    { "a.md": SHEET, "a.rulings.json": '[{ "id": "design.peak", "ruling": "accept" }]' },
    "a.md These disputes count only if the teacher accepts them: design.peak.",
  ],
])("says what it made of submission %#", async (files, expected) => {
  const own = Object.entries(files).map(([path, text]) => [`ada/${path}`, text]);
  const [ada] = await read({ ...Object.fromEntries(own), "bob/notes.md": "" });
  expect(ada).toContain(`ada: ${expected}`);
});
