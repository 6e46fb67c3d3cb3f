import { expect, test } from "vitest";
import { readPoints } from "./canvas-assignments.ts";
import { parseRoster, type Roster } from "./read-roster.ts";

const CLEAN = `student,name,submitted,due
Šimon,Šimon O’Neil,2026-12-19 08:15,
bob,"Noyce, Bob",2026-12-03 10:00,2026-12-21 23:59
`;

function read(text: string | Buffer, encoding?: string): Roster {
  return parseRoster(Buffer.from(text), { katas: ["lru-cache"], encoding });
}

function separatedBy(separator: string): string {
  return CLEAN.replace(/,(?! )/g, separator);
}

test.each<[string, string | Buffer]>([
  ["a byte order mark and CRLF", `\uFEFF${CLEAN.replaceAll("\n", "\r\n")}`],
  ["three kinds of line end", CLEAN.replace("\n", "\r\n").replace(",\n", ",\r")],
  ["UTF-16 and tabs", Buffer.from(`\uFEFF${separatedBy("\t")}`, "utf16le")],
  ["big-endian UTF-16", Buffer.from(`\uFEFF${CLEAN}`, "utf16le").swap16()],
  ["decomposed accents", CLEAN.normalize("NFD")],
  ["a sep= line", `sep=;\n${separatedBy(";")}`],
  ["semicolons, without quotes", separatedBy(";").replaceAll('"', "")],
  ["a title and details", `CS 101,,,\nName,Lab 1\n,,,\n${CLEAN}`],
  ["spaces around cells", separatedBy(" , ")],
  ["empty rows and columns", `${separatedBy(",,")},,,\n  \n`],
  ["other headings", CLEAN.replace(/.*/, "STUDENT ,Full_Name,Submitted at,Due date:")],
  ["its headings twice", `${CLEAN}student,name,submitted,due\n`],
  ["a Markdown table", `\`\`\`\n${separatedBy(" | ").replace("\n", "\n--- | ---\n")}\`\`\`\n`],
  ["American dates", CLEAN.replace(/2026-12-0?(\d+) 0?/g, "12/$1/2026 ")],
  ["British dates", CLEAN.replace(/2026-12-(\d+)/g, "$1/12/2026")],
  ["a deadline without a time", CLEAN.replace(" 23:59", "")],
])("a roster with %s reads like the clean one", (_, text) => {
  expect(read(text).roster).toEqual(read(CLEAN).roster);
});

test("the clean roster", () => {
  expect(read(CLEAN).roster).toMatchObject([
    { student: "Šimon", name: "Šimon O’Neil", due: undefined },
    { student: "bob", name: "Noyce, Bob", due: new Date(2026, 11, 21, 23, 59).toISOString() },
  ]);
});

test.each([
  ['student,name\nada,Ada "Addy" L', 'Ada "Addy" L'],
  ['student,name\nada,"Addy" L', '"Addy" L'],
  ['"Last, First";student;name\n"L, Ada";ada;Ada', "Ada"],
  ["name\nLovelace, Ada", "Lovelace, Ada"],
  ["First Name,Last Name,SID\nAda,Lovelace,7", "Ada Lovelace"],
  ["LastName,FirstName,ID,SIS Login ID\n  Points Possible,,,\nLovelace,Ada,7,al", "Lovelace, Ada"],
])("%j names %s", (text, name) => {
  expect(read(text).roster).toMatchObject([{ name }]);
});

test.each([
  ["", "it is empty"],
  ["PK\x03\x04", "save the spreadsheet as CSV"],
  ["student,name\n", "no student below"],
  ["ID,Vollständiger Name\nTeilnehmer/in1,Ann", 'headings are "ID"; "Vollständiger Name"'],
  ['student,name\nada,Ada\nbob,"Bob\ncy,Cy\n', "a quote in line 3 is never closed"],
  ["student,name\nada,Ada\nbob,Noyce, Bob", "line 3 has more cells"],
  ["student,due,Due\nada,,", 'two columns "Due"'],
  ["student,submitted\nada,12/11/2026 10:00", 'line 2, "12/11/2026 10:00" (for ada) could have'],
  ["student,submitted\nada,46375.5", "is not a date and a time"],
  ["student,extension\nada,2 days", "is not a date and a time"],
  ["student,due\nada,\nada,2026-12-21", "ada twice, in lines 2 and 3"],
  ["Student,ID,SIS Login ID,lru-cache (1),LRU cache (2)\nA,1,a,,", "could be for lru-cache"],
])("%j is refused: %s", (text, words) => {
  expect(() => read(text)).toThrow(words);
});

test("repeated and nameless lines, and unused times, are noted", () => {
  const { roster, rosterNotes, timeNotes } = read(
    "student,Abgabe,Extra days,room\nada,19.12.2026,,B12\nada,19.12.2026,,B12\n,,2,\n",
  );
  expect(roster).toHaveLength(1);
  expect(rosterNotes?.join()).toMatch(/twice, and counted once: ada.*name no student: 4/);
  expect(timeNotes).toEqual([expect.stringContaining('not used: "Abgabe", "Extra days".')]);
});

test("another encoding can be named, and is never guessed", () => {
  const bytes = Buffer.from("student\n\x94\x5c\x93\x6f", "latin1");
  expect(read(bytes, "shift_jis")).toMatchObject({
    roster: [{ student: "能登" }],
    rosterNotes: [],
  });
  expect(() => read(bytes)).toThrow(/line 2 is not valid UTF-8; save it as .*--encoding/);
  expect(read(CLEAN, "shift_jis").roster).toEqual(read(CLEAN).roster);
  const unmarked = Buffer.from(CLEAN, "utf16le").swap16();
  expect(() => read(unmarked)).toThrow("line 1 has zero bytes");
  expect(read(unmarked, "utf-16be").roster).toEqual(read(CLEAN).roster);
});

test("points are read in any locale", () => {
  const texts = ["10", "10.00", "7,5", "1,000.00", "1.000,00", "20.00000", "EX", ""];
  expect(texts.map(readPoints)).toEqual([10, 10, 7.5, 1000, 1000, 20, undefined, undefined]);
});
