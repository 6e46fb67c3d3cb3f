import stringWidth from "string-width";
import { expect, test } from "vitest";
import { createContext } from "../../context.ts";
import { padEnd, padStart, truncate, truncateStart } from "./fit.ts";
import { formatTable } from "./format-table.ts";
import { LiveLine } from "../../terminal/io/live-line.ts";
import { createStyle, isNarrow, textWidth } from "./style.ts";

const FAMILY = "👨‍👩‍👧";

test.each([
  ["王小明", 6],
  ["김민준", 6],
  [FAMILY, 2],
  ["🇩🇪", 2],
  ["Zoe\u0308", 3],
  ["✓ Jörg…", 7],
  [createStyle(true).bold("王 x"), 4],
])("%s is %d columns wide", (text, width) => {
  expect(textWidth(text)).toBe(width);
});

test("the shortcut for narrow text agrees with string-width on every printable character", () => {
  const narrow = Array.from({ length: 0x1_00_00 }, (_, code) => String.fromCharCode(code)).filter(
    (character) => isNarrow(character) && !/\p{Control}/u.test(character),
  );
  expect(narrow.filter((character) => stringWidth(character) !== 1)).toEqual([]);
});

test("pads by columns", () => {
  expect([padEnd("王", 3), padStart("王", 3), padEnd("王小", 3)]).toEqual(["王 ", " 王", "王小"]);
});

test.each([
  ["ab cd", 4, "ab c", "b cd"],
  ["王小明", 5, "王小", "小明"],
  ["王 小明", 5, "王 小", " 小明"],
  ["王小明", 1, "", ""],
  [`${FAMILY}a${FAMILY}`, 4, `${FAMILY}a`, `a${FAMILY}`],
  ["x\u0301yz\u0331", 1, "x\u0301", "z\u0331"],
])("truncates %s to %d columns without splitting a character", (text, width, start, end) => {
  expect([truncate(text, width), truncateStart(text, width)]).toEqual([start, end]);
});

test("a table with wide names lines up", () => {
  const cells = [
    ["name", "n"],
    ["王小明", "1"],
    ["Zoe\u0308", "10"],
  ];
  expect(formatTable(cells, ["left", "right"], 80, createStyle(false)).split("\n")).toEqual([
    "name     n",
    "------  --",
    "王小明   1",
    "Zoe\u0308     10",
  ]);
});

test("a live line with wide text fits the terminal and is erased completely", () => {
  const written: string[] = [];
  const stderr = { write: (text: string) => written.push(text) };
  const line = new LiveLine({ ...createContext(process), stderr, stderrIsTty: true, columns: 8 });
  line.show("王小明王小明");
  line.clear();
  expect(written).toEqual(["王小明", "\r      \r"]);
});
