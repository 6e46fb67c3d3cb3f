import { groupIdOf, readFlowchart } from "./read-flowchart.ts";
import { splitStatements } from "./split-statements.ts";
import type { NumberedLine } from "../../designs/text/numbered-line.ts";
import { directed, type ImportedDrawing, type Omission } from "./imported-drawing.ts";

const SUBGRAPH = /^subgraph(?:$|\s+(.*)$)/s;
const CYLINDER = "[(";

/** Reads a Mermaid flowchart. An arrow that ends on a subgraph does not say which box it means, and is left out. */
export function importFlowchart(lines: readonly NumberedLine[]): ImportedDrawing {
  const statements = splitStatements(lines);
  const titles = statements.flatMap(({ text }) => SUBGRAPH.exec(text)?.[1] ?? []);
  const groups = new Set(titles.map(groupIdOf));
  const { boxes, arrows, problems } = readFlowchart(
    statements.filter(({ text }) => text !== "end" && !SUBGRAPH.test(text)),
  );
  const toGroups = arrows.filter(({ from, to }) => groups.has(from) || groups.has(to));
  return {
    boxes: boxes
      .filter(({ id }) => !groups.has(id))
      .map(({ id, label, shape }) => ({
        id,
        text: label,
        shapeKind: shape === CYLINDER ? "sql" : undefined,
      })),
    arrows: arrows
      .filter((arrow) => !toGroups.includes(arrow))
      .flatMap(({ from, to, label, both }) => directed({ from, to, label }, both)),
    omissions: [
      ...unreadLines(lines, problems),
      ...[...groups].map((text): Omission => ({ reason: "group", text })),
      ...toGroups.map(({ from, to }): Omission => ({
        reason: "arrow-to-group",
        text: `${from} → ${to}`,
      })),
    ],
  };
}

/** Reads lines like `A -> B -> C`. Undefined for prose, in which most lines have no arrow. */
export function importArrowLines(lines: readonly NumberedLine[]): ImportedDrawing | undefined {
  const written = lines.filter(({ text }) => text.trim() !== "");
  const { boxes, arrows } = readFlowchart(splitStatements(written));
  const drawing = new Set([...arrows, ...boxes.filter(({ shape }) => shape)].map((it) => it.line));
  if (arrows.length === 0 || drawing.size < written.length / 2) return undefined;
  const read = importFlowchart(written);
  // In a flowchart, a lone word is a box. Here it is a heading.
  const isHeading = ({ id, shape }: (typeof boxes)[number]): boolean =>
    shape === "" && !arrows.some(({ from, to }) => from === id || to === id);
  const headings = boxes.filter(isHeading).map(({ id }) => id);
  return {
    ...read,
    boxes: read.boxes.filter(({ id }) => !headings.includes(id)),
    omissions: [
      ...headings.map((text): Omission => ({ reason: "unread-line", text })),
      ...read.omissions,
    ],
  };
}

/** The lines that a reader has reported. */
export function unreadLines(
  lines: readonly NumberedLine[],
  reports: readonly { readonly line?: number | undefined }[],
): Omission[] {
  return lines
    .filter(({ line }) => reports.some((report) => report.line === line))
    .map(({ text }) => ({ reason: "unread-line", text: text.trim() }));
}
