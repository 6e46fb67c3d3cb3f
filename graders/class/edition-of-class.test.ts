import { expect, test } from "vitest";
import { answerSheet } from "../fixtures/answer-sheet.ts";
import { BLANK_SHEET, SHORTENER } from "../fixtures/class-sheets.ts";
import { folderWith } from "../fixtures/folder-with.ts";
import { readSubmissions } from "./intake/read-submissions.ts";
import { editionOfClass } from "./edition-of-class.ts";

const OURS = answerSheet();
const of = (edition: number | string, sheet = OURS) =>
  sheet.replace(/^edition: \d+$/m, `edition: ${edition}`);
const UNSTATED = OURS.replace(/^edition: \d+\n/m, "");

async function editionOf(files: Record<string, string>, designs = [SHORTENER]) {
  const { submissions } = await readSubmissions(folderWith(files), ".", [], { designs });
  return editionOfClass(designs, submissions);
}

const classOf = (...sheets: string[]) =>
  Object.fromEntries(sheets.map((sheet, at) => [`student${at}/url-shortener.md`, sheet]));

test.for([
  [[2], 2],
  [[2, 3, 2], 2],
  [[3, 2, 3], 3],
  [[2, 3], 3],
  [[3, 2], 3],
  [[1, 1, 2, 2, 3], 2],
] as const)(
  "sheets of the editions %j make a class of edition %i",
  async ([editions, expected]) => {
    expect(await editionOf(classOf(...editions.map((it) => of(it))))).toBe(expected);
  },
);

test("a sheet that states no edition counts for the first", async () => {
  expect(await editionOf(classOf(UNSTATED, UNSTATED, of(3)))).toBe(1);
  expect(await editionOf(classOf(UNSTATED, of(3)))).toBe(3);
});

test.for(
  Object.entries({
    "an unreadable edition": of("banana"),
    "edition 0": of(0),
    "an unknown edition": of(99),
    "an older format": UNSTATED.replace("kata-worksheet: 3", "kata-worksheet: 2"),
    "another system": OURS.replace("system: url-shortener", "system: twitter"),
    "no front matter": OURS.replace(/^---[^]*?---/, ""),
    "no work": BLANK_SHEET,
  }),
)("a sheet with %s does not count", async ([, odd]) => {
  expect(await editionOf(classOf(odd, odd, of(2)))).toBe(2);
  expect(await editionOf(classOf(odd, odd))).toBeUndefined();
});

test("a student's copies count once", async () => {
  const copies = ["a", "b", "url-shortener"].map((name) => [`eve/${name}.md`, of(1)]);
  expect(await editionOf({ ...classOf(of(2), of(2)), ...Object.fromEntries(copies) })).toBe(2);
});

test("a task that ends at an earlier edition does not hold back the others", async () => {
  const system = { ...SHORTENER.system, slug: "pastebin" };
  const designs = [SHORTENER, { ...SHORTENER, slug: "designs/pastebin", system, edition: 2 }];
  const pastebin = of(2).replace("system: url-shortener", "system: pastebin");
  const files = { "student0/pastebin.md": pastebin, "student1/pastebin.md": pastebin };
  expect(await editionOf({ ...files, ...classOf(of(3)) }, designs)).toBe(3);
  expect(await editionOf({ ...files, ...classOf(of(2)) }, designs)).toBe(2);
});
