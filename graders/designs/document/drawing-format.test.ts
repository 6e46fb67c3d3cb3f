import { expect, test } from "vitest";
import { decodeWorksheet, otherFormat } from "./decode-worksheet.ts";
import { drawingFormat } from "./drawing-format.ts";

const PNG = decodeWorksheet(Buffer.from("\x89PNG\r\n\x1a\n\0\0tEXtmxfile\0%3Cmxfile", "latin1"));

test.each([
  ['{\n  "type": "excalidraw",\n  "elements": []\n}', "an Excalidraw drawing"],
  ['{"type":"excalidraw/clipboard","elements":[]}', "an Excalidraw drawing"],
  ['<?xml version="1.0"?>\n<mxfile host="app">', "a draw.io drawing"],
  ["\n%3CmxGraphModel%3E%3Croot%3E", "a draw.io drawing"],
  ['<!-- note -->\n<!DOCTYPE svg>\n<svg content="&lt;mxfile&gt;">', "a draw.io drawing"],
  ["' login\r\n@startuml\r\nA -> B: hi", "a PlantUML diagram"],
  ["---\n\nexcalidraw-plugin: parsed\n---\n# Drawing", "an Excalidraw drawing"],
  [PNG, "a draw.io drawing"],
])("%j is %s", (text, name) => {
  expect(drawingFormat(text)).toBe(name);
  expect(otherFormat(text)).toContain(`it is ${name}, and kata does not read drawings`);
});

test.each(['---\n---\n{"type": "excalidraw"}\n<mxfile>', "<svg></svg>", '{"type": "send"}'])(
  "%j is no drawing",
  (text) => {
    expect(drawingFormat(text)).toBeUndefined();
  },
);

test.each([
  "sequenceDiagram\nA->>B: hi",
  "%% mine\r\ngraph TD",
  "---\ntitle: Mine\n---\nflowchart LR",
])("%j is Mermaid, which belongs in a sheet", (text) => {
  expect(drawingFormat(text)).toBeUndefined();
  expect(otherFormat(text)).toContain("it is a Mermaid diagram without a worksheet");
});
