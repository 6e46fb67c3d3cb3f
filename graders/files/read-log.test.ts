import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../fixtures/folder-with.ts";
import { readLog } from "./read-log.ts";

const RECORD = JSON.stringify({
  id: "cut",
  text: 'é "quoted" {\\} \u0001',
  parts: [{ score: -1.5e-7, isDone: true }, null, false],
});
const CUTS = Array.from({ length: RECORD.length - 1 }, (_, at) => RECORD.slice(0, at + 1));

function read(text: string): { ids: readonly string[]; warnings: string } {
  let warnings = "";
  const stderr = { write: (warning: string) => (warnings += warning) };
  const ids = readLog({ stderr }, join(folderWith({ log: text }), "log"), (line) => {
    try {
      return (JSON.parse(line) as { id?: string }).id;
    } catch {
      return undefined;
    }
  });
  return { ids, warnings };
}

test.for([
  ["on the next line", "\n"],
  ["on the same line", ""],
  ["behind NULs", "\0\0\0"],
])("a line that is cut off anywhere causes no warning, and a record %s is read", ([, gap]) => {
  const log = CUTS.map((cut, at) => `${cut}${gap}{"id":"${at}"}\n`).join("");
  expect(read(`${log}{"id`)).toEqual({ ids: CUTS.map((_, at) => String(at)), warnings: "" });
});

test.for(["<<<<<<< HEAD", '{"other":1}', '{"id":"a"}}', '{id:"a"', '{"id":"a,"b":"c"}'])(
  "the damaged line %s is a warning",
  (line) => {
    const { ids, warnings } = read(`{"id":"a"}\n${line}\n`);
    expect(ids).toEqual(["a"]);
    expect(warnings).toMatch(/^Warning: line 2 of /);
  },
);

test("a log is parsed again only if it has changed, even at the same size, and each read warns", () => {
  const file = join(folderWith({ log: "a\n!\n" }), "log");
  const [parsed, warnings]: [string[], string[]] = [[], []];
  const ctx = { stderr: { write: (warning: string) => warnings.push(warning) } };
  const parse = (line: string) => (parsed.push(line), line === "!" ? undefined : line);

  expect([readLog(ctx, file, parse), readLog(ctx, file, parse)]).toEqual([["a"], ["a"]]);
  expect([parsed, warnings.length]).toEqual([["a", "!"], 2]);
  writeFileSync(file, "b\nc\n");
  expect(readLog(ctx, file, parse)).toEqual(["b", "c"]);
});
