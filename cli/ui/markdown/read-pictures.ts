import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { allTokens } from "./all-tokens.ts";
import { DRAWN_DIAGRAMS } from "./drawn-diagrams.ts";
import type { Picture } from "./markdown-document.ts";

let diagrams: readonly Picture[] | undefined;

/** The images and diagrams of a text. Only our own are read, whatever path a pack gives. */
export function readPictures(markdown: string): Picture[] {
  return allTokens(markdown).flatMap((token) => {
    if (token.type === "image") return readImage(token.href);
    return token.type === "code" && token.lang === "mermaid" ? readDiagram(token.text) : [];
  });
}

function readImage(source: string): Picture[] {
  const file = join(PACKAGE_ROOT, "docs/pictures", basename(source));
  if (!/\.(svg|png)$/.test(file) || !existsSync(file)) return [];
  if (file.endsWith(".png")) {
    const png = readFileSync(file);
    // A PNG's header has the size at these fixed offsets.
    const size = { width: png.readUInt32BE(16), height: png.readUInt32BE(20) };
    return [{ source, pngBase64: png.toString("base64"), ...size }];
  }
  const svg = readFileSync(file, "utf8");
  const [, width, height] = /width="([\d.]+)" height="([\d.]+)"/.exec(svg) ?? [];
  return [{ source, svg, width: Number(width), height: Number(height) }];
}

function readDiagram(code: string): Picture[] {
  diagrams ??= JSON.parse(readFileSync(DRAWN_DIAGRAMS, "utf8")) as Picture[];
  return diagrams.filter(({ source }) => source === code);
}
