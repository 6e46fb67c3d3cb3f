import type { NumberedLine } from "../../designs/text/numbered-line.ts";
import { anyOf, wordList } from "../../model/any-of.ts";
import { type Arrow, type Box, type Diagram, MAX_ARROWS, MAX_BOXES } from "./diagram.ts";
import { type BoxMention, cleanLabel } from "./read-box.ts";
import { readStatement } from "./read-statement.ts";
import { MAX_LINE_LENGTH } from "./split-statements.ts";

const MAX_PROBLEMS = 50;

const DIRECTION = String.raw`(?:(?:TB|TD|BT|RL|LR|BR)\b|[<>^v]$)`;
const HEADER = new RegExp(String.raw`^(?:flowchart|graph)(?:-elk)?(?:\s+${DIRECTION}|$)\s*`, "i");

const OTHER_DIAGRAM_KINDS = wordList(String.raw`
  classDiagram stateDiagram erDiagram journey gantt pie mindmap timeline gitGraph C4\w+
  requirementDiagram quadrantChart sankey block architecture
`);
const ARROW_AHEAD = ".*(?:[-=]>|--|→)";
const OTHER_KIND = new RegExp(
  String.raw`^(${anyOf(OTHER_DIAGRAM_KINDS)})(?:-beta|-v2)?(?:$|\s(?!${ARROW_AHEAD}))`,
);

const STYLING = /^(?:(?:style|classDef|click|linkStyle)\s+[\w"]|direction\s+[A-Z]{2}$)/;
const CLASS = /^class\s+\w[^>]*\s[\w-]+$/;
/** The `e1` of `A e1@--> B`, which `e1@{ animate: true }` later configures. */
const EDGE_ID = /(?<![\w-])([\w-]+)@(?=[-=<~xo])/g;

/**
 * Reads the statements of a Mermaid flowchart, without those that open or close a subgraph. As in Mermaid, only the first can set the diagram
 * type.
 */
export function readFlowchart(statements: readonly NumberedLine[]): Diagram {
  const [first, ...rest] = statements;
  if (first === undefined) return { boxes: [], arrows: [], problems: [] };
  if (OTHER_KIND.test(first.text.slice(0, MAX_LINE_LENGTH)))
    return { boxes: [], arrows: [], problems: [{ line: first.line }] };
  const reader = new DiagramReader();
  for (const { text, line } of [{ ...first, text: first.text.replace(HEADER, "") }, ...rest]) {
    if (!reader.readLine(text, line)) break;
  }
  return reader.finish();
}

/** The ID of a subgraph, from the words after `subgraph`. */
export function groupIdOf(words: string): string {
  return /^([^\s["]+)\s*(?:\[.*)?$/s.exec(words)?.[1] ?? cleanLabel(words);
}

class DiagramReader {
  readonly #boxes = new Map<string, Box>();
  readonly #arrows: Arrow[] = [];
  readonly #problems: { line: number }[] = [];
  readonly #edgeIds = new Set<string>();
  #isFull = false;

  /** Reads one line. Returns false once the diagram is full, so that no later line can be read. */
  readLine(text: string, line: number): boolean {
    if (text.length > MAX_LINE_LENGTH) {
      this.#report(line);
      return true;
    }
    for (const [, id = ""] of text.matchAll(EDGE_ID)) this.#edgeIds.add(id);
    const isEdge = this.#edgeIds.has(text.split("@{")[0] ?? "");
    if (text !== "" && !isEdge && !STYLING.test(text)) this.#readStatement(text, line);
    return !this.#isFull;
  }

  finish(): Diagram {
    return { boxes: [...this.#boxes.values()], arrows: this.#arrows, problems: this.#problems };
  }

  #readStatement(text: string, line: number): void {
    if (CLASS.test(text)) return;
    const statement = readStatement(text);
    if (statement === undefined) {
      this.#report(line);
      return;
    }
    for (const mention of statement.boxes) this.#addBox(mention, line);
    for (const link of statement.links) this.#addArrow({ ...link, line });
  }

  #addBox({ id, label, shape }: BoxMention, line: number): void {
    const known = this.#boxes.get(id);
    if (known === undefined && this.#boxes.size >= MAX_BOXES) return this.#overflow(line);
    this.#boxes.set(id, {
      id,
      // A name without a shape (in a list of arrows) does not rename the box.
      label: (shape === undefined ? known?.label : undefined) ?? label ?? known?.label ?? id,
      shape: shape ?? known?.shape ?? "",
      line: known?.line ?? line,
    });
  }

  #addArrow(arrow: Arrow): void {
    if (this.#arrows.length >= MAX_ARROWS) return this.#overflow(arrow.line);
    if (this.#boxes.has(arrow.from) && this.#boxes.has(arrow.to)) this.#arrows.push(arrow);
  }

  #overflow(line: number): void {
    if (this.#isFull) return;
    this.#isFull = true;
    this.#report(line);
  }

  #report(line: number): void {
    if (this.#problems.length < MAX_PROBLEMS) this.#problems.push({ line });
  }
}
