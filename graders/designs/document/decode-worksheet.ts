import { drawingFormat } from "./drawing-format.ts";

const OTHER_FORMATS: readonly (readonly [RegExp, string])[] = [
  [
    /^\s*<(?:!doctype html|html)/i,
    "it is a web page, which does not hold your answers. Open it in the browser, press Save, and grade the .md file",
  ],
  [
    /^\s*(?:---\s+(?:title|config):(?![^]*kata-worksheet:)[^]*?\n---\s+)?(?:(?:%%.*|```mermaid)\r?\n\s*)*(?:[a-z]+Diagram|flowchart|graph [A-Z]{2}|C4[A-Z]\w+|\w+-beta)\b/,
    "it is a Mermaid diagram without a worksheet. List its boxes in the worksheet's table, and put a sequence diagram under each request",
  ],
  [/^%PDF-/, "it is a PDF. Grade the .md file that it was made from"],
  [/^(?:PK\p{Cc}|\{\\rtf)/u, "it is a word processor's file. Save it as plain text"],
];

/** Decodes the encodings that editors use: UTF-8, UTF-16 with or without a BOM, or Windows-1252. */
export function decodeWorksheet(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) {
    return new TextDecoder("utf-16le").decode(bytes);
  }
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) {
    return new TextDecoder("utf-16be").decode(bytes);
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** If the text is in a format that people submit by mistake, says what to do instead. */
export function otherFormat(text: string): string | undefined {
  const drawing = drawingFormat(text);
  if (drawing !== undefined) {
    return `it is ${drawing}, and kata does not read drawings. List its boxes in the worksheet's table, and trace each request as a Mermaid sequence diagram`;
  }
  return OTHER_FORMATS.find(([start]) => start.test(text.slice(0, 2000)))?.[1];
}
