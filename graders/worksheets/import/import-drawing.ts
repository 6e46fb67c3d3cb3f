import { drawingFormat } from "../../designs/sheet/document/drawing-format.ts";
import { type NumberedLine, numberLines } from "../../designs/text/numbered-line.ts";
import { splitStatements } from "../../compat/format-1/diagram/split-statements.ts";
import { MAX_BYTES, MAX_COUNT } from "../../model/input-limits.ts";
import { importExcalidraw } from "./import-excalidraw.ts";
import { importArrowLines, importFlowchart } from "./import-flowchart.ts";
import { importSequence } from "./import-sequence.ts";
import type { ImportedBox, ImportedDrawing, Refusal } from "./imported-drawing.ts";
import { isWorksheetText } from "./is-worksheet-text.ts";

/** Far more than a drawing needs whose boxes fit on a board. An Excalidraw file may be longer, since it holds images. */
const MAX_TEXT_LENGTH = 200_000;
const MAX_LINES = 2000;
const MAX_ARROWS = 3 * MAX_COUNT.designBoxes;
/** A fenced block of Markdown, which may be indented, or cut off at the end of the text. */
const FENCE = /^[ \t]*(`{3,}|~{3,})[^\n]*\n([^]*?)(?:^[ \t]*\1|$(?![^]))/gm;
/** The first statement of a Mermaid diagram that has no boxes of a system, and is not a line such as `block -> disk`. */
const OTHER_DIAGRAM =
  /^(?:[a-z]+Diagram(?:-v2)?|[a-zA-Z]+-beta|C4[A-Z]\w+|journey|gantt|pie|mindmap|timeline|gitGraph|quadrantChart|kanban|zenuml|sankey|xychart|block|packet)\b(?!.*[>→])/;
const IMAGE = /^\s*(?:.?PNG\r?\n|(?:<\?xml[^>]*>\s*)?<svg\b|data:image\/)/;

/** Reads the boxes and arrows of a text that the user pasted or dropped, or says why there are none. */
export function importDrawing(written: string): ImportedDrawing | Refusal {
  const drawing = readAnyFormat(written.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n"));
  if ("refused" in drawing) return drawing;
  const { boxes, arrows } = drawing;
  if (boxes.length === 0) return { refused: "no-boxes" };
  const pairs = new Set(arrows.map(({ from, to }) => `${from}\n${to}`));
  const isTooLarge = boxes.length > MAX_COUNT.designBoxes || pairs.size > MAX_ARROWS;
  return isTooLarge ? { refused: "too-large" } : drawing;
}

function readAnyFormat(text: string): ImportedDrawing | Refusal {
  if (text.length > MAX_BYTES.worksheetFile) return { refused: "too-large" };
  const format = drawingFormat(text);
  if (format === "excalidraw")
    return /^\s*\{/.test(text) ? importExcalidraw(text) : { refused: "packed-excalidraw" };
  if (format !== undefined) return { refused: format };
  if (IMAGE.test(text.slice(0, 200))) return { refused: "image" };
  if (isWorksheetText(text)) return { refused: "worksheet" };
  if (text.length > MAX_TEXT_LENGTH) return { refused: "too-large" };
  const fenced = [...text.matchAll(FENCE)].map(([, , body = ""]) => readDiagram(body));
  const drawings = fenced.filter((it) => "boxes" in it);
  const others = fenced.filter((it) => "refused" in it && it.refused !== "no-drawing");
  const [first, second] = drawings;
  if (first === undefined) return others[0] ?? readDiagram(text);
  const whole = second ? merged(drawings, (box) => box.text || box.id) : first;
  const skipped = others.map(() => ({ reason: "other-diagram", text: "" }) as const);
  return { ...whole, omissions: [...whole.omissions, ...skipped] };
}

function readDiagram(text: string): ImportedDrawing | Refusal {
  const format = drawingFormat(text);
  if (format === "excalidraw") return importExcalidraw(text);
  if (format !== undefined) return { refused: format };
  const lines = numberLines(text.replaceAll("\u00A0", " "), 1);
  if (lines.length > MAX_LINES) return { refused: "too-large" };
  const [{ text: header, line } = { text: "", line: 0 }] = splitStatements(lines);
  if (/^sequenceDiagram\b/.test(header)) return importSequence(lines.slice(line - 1));
  if (/^(?:flowchart|graph)(?:-elk)?(?:$|\s+(?:TB|TD|BT|RL|LR)\b)/i.test(header))
    return importFlowchart(lines);
  if (OTHER_DIAGRAM.test(header)) return { refused: "other-diagram" };
  if (lines.some(isMessage)) return importSequence(lines);
  const listed = importArrowLines(lines);
  return listed ? merged([listed], ({ id }) => id) : { refused: "no-drawing" };
}

function isMessage({ text }: NumberedLine): boolean {
  return text.includes("->>");
}

/** One drawing, in which the boxes that the user spelled alike are one. */
function merged(
  drawings: readonly ImportedDrawing[],
  spelling: (box: ImportedBox) => string,
): ImportedDrawing {
  const boxes = new Map<string, ImportedBox>();
  const arrows = drawings.flatMap((drawing) => {
    const keys = new Map(drawing.boxes.map((box) => [box.id, spelling(box).toLowerCase()]));
    const keyOf = (id: string): string => keys.get(id) ?? id;
    for (const box of drawing.boxes)
      if (!boxes.has(keyOf(box.id))) boxes.set(keyOf(box.id), { ...box, id: keyOf(box.id) });
    return drawing.arrows.map((it) => ({ ...it, from: keyOf(it.from), to: keyOf(it.to) }));
  });
  return { boxes: [...boxes.values()], arrows, omissions: drawings.flatMap((it) => it.omissions) };
}
