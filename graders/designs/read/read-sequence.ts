import { MAX_COUNT } from "../../model/input-limits.ts";
import { drawingFormat } from "../document/drawing-format.ts";
import type { NumberedLine } from "../text/numbered-line.ts";
import type { DesignNote } from "../graph/design.ts";
import type { Notes } from "./read-boxes.ts";

/** The branch of a block that a message is in. */
export interface Frame {
  readonly keyword: "loop" | "opt" | "alt" | "par" | "break" | "critical";
  readonly block: number;
  readonly branch: number;
  /** Of its label. */
  readonly line: number;
  readonly label: string;
  /** Of the block's first branch. */
  readonly firstLabel: string;
}

export interface Message {
  readonly line: number;
  /** A participant's ID. */
  readonly from: string;
  readonly to: string;
  /** `->>` and `->` are solid, `-->>` and `-->` dotted, `-)` and `--)` open. */
  readonly arrow: "solid" | "dotted" | "open";
  readonly text: string;
  /** The notes right above and below it. */
  notes: string;
  /** Outermost first. */
  readonly frames: readonly Frame[];
}

export interface Sequence {
  readonly line: number;
  /** What `participant A as …` has declared, by ID. */
  readonly participants: Map<string, { label: string; isActor: boolean }>;
  readonly messages: Message[];
}

/** A semicolon ends a statement only if another one follows. */
export const STATEMENT_END = /(?<!#\w{1,8});(?=\s*(?:$|end\b|[^:;]{1,80}-[>)]))/;

const MAX_DEPTH = MAX_COUNT.diagramNesting;
const MAX_NOTES_LENGTH = 300;
const ARROWS = [/(<<-{1,2}>>|-{1,2}>>|-{1,2}\)|-{1,2}>)/, /(-{1,2}x)/i];
const DECLARATION = /^(?:create\s+)?(participant|actor)\s+(.+?)(?:@\{(.*)\})?(?:\s+as\s+(.+))?$/i;
const OPENS = /^(loop|opt|alt|par|par_over|break|critical|rect|box)(?:\s+(.*))?$/i;
const CONTINUES = /^(else|and|option)(?:\s+(.*))?$/i;
const NOTE = /^note\s+(?:left|right|over)\b[^:]*:?(.*)/i;
const IGNORED =
  /^(?:(?:de)?activate|destroy|autonumber|title|acc(?:Title|Descr)|links?|properties|details)\b/i;
/** A box may be called "Link service" or "Box office", although those words are keywords. */
const STARTS_WITH_NAME = /^(?:\w+|(?!Note (?:left|right|over))[A-Z][^:]*?)\s*-{1,2}(?:>>|\))[^:]+:/;
const OTHER_DIAGRAM = /^(?:flowchart|graph|erDiagram|classDiagram|stateDiagram|C4\w+|@startuml)\b/;
const FORM = "write a step as `Caller->>Box: what it does`";

/** Reads Mermaid sequence diagrams. Each `sequenceDiagram` starts another; the first may be left out. */
export function readSequences(lines: readonly NumberedLine[], notes: Notes): Sequence[] {
  const [first] = lines.filter(({ text }) => text.trim() !== "");
  const other = lines.find(({ text }) => OTHER_DIAGRAM.test(text.trim()));
  const drawing = drawingFormat(
    lines
      .map(({ text }) => text)
      .join("\n")
      .replace(/^\s*sequenceDiagram\s*/, ""),
  );
  if (first !== undefined && (other ?? drawing) !== undefined) {
    const what = drawing ?? "another kind of diagram";
    const text = `this is ${what}; trace the request as a \`sequenceDiagram\`, and ${FORM}`;
    notes.problems.push({ line: (other ?? first).line, text });
    return [];
  }
  const dashed = lines.find(({ text }) => /^[^:]*[—–]>/.test(text));
  if (dashed !== undefined) {
    const text =
      "this diagram has long dashes in its arrows, which are read as `--`; type `->>` for a call that waits";
    notes.remarks.push({ line: dashed.line, text });
  }
  const reader = new SequenceReader(notes);
  for (const { text, line } of withoutFrontMatter(lines)) {
    for (const statement of statementsOf(text)) reader.read(statement, line);
  }
  reader.close();
  return reader.sequences.filter(({ messages }) => messages.length > 0);
}

function withoutFrontMatter(lines: readonly NumberedLine[]): readonly NumberedLine[] {
  const written = lines.filter(({ text }) => text.trim() !== "");
  const isRule = ({ text }: NumberedLine): boolean => text.trim() === "---";
  if (written[0] === undefined || !isRule(written[0])) return written;
  return written.slice(written.findIndex((it, at) => at > 0 && isRule(it)) + 1);
}

/** Undoes a word processor's dashes. */
function statementsOf(text: string): string[] {
  return text
    .replace(/\s{20,}/g, " ")
    .replace(/(?:^|\s)%%.*/, "")
    .replace(/[-—–]?[—–](?=[>)])/g, "--")
    .replaceAll("→", "->>")
    .split(STATEMENT_END)
    .map((it) => it.trim())
    .filter((it) => it !== "");
}

class SequenceReader {
  readonly sequences: Sequence[] = [];
  readonly #problems: DesignNote[];
  readonly #remarks: DesignNote[];
  /** A `rect` or `box` only draws, and has no frame. */
  #open: { readonly line: number; readonly word: string; frame: Frame | undefined }[] = [];
  /** Those since the last message. */
  #notes = "";

  constructor({ problems, remarks }: Notes) {
    this.#remarks = remarks;
    this.#problems = problems;
  }

  read(text: string, line: number): void {
    const isHeader = /^sequenceDiagram$/i.test(text);
    if (isHeader || this.sequences.length === 0) {
      this.close();
      this.sequences.push({ line, participants: new Map(), messages: [] });
    }
    if (STARTS_WITH_NAME.test(text)) return this.#readMessage(text, line);
    if (isHeader || this.#readDeclaration(text) || this.#readBlock(text, line)) return;
    const note = NOTE.exec(text)?.[1];
    if (note !== undefined) this.#readNote(plain(note));
    else if (!IGNORED.test(text)) this.#readMessage(text, line);
  }

  close(): void {
    const [unclosed] = this.#open;
    if (unclosed !== undefined)
      this.#problems.push({
        line: unclosed.line,
        text: `this \`${unclosed.word}\` has no \`end\``,
      });
    this.#open = [];
    this.#notes = "";
  }

  #readNote(text: string): void {
    // Below a reply, it is about the call.
    const last = this.sequences.at(-1)?.messages.findLast(({ arrow }) => arrow !== "dotted");
    this.#notes = `${this.#notes}; ${text}`.slice(0, MAX_NOTES_LENGTH);
    if (last !== undefined) last.notes = `${last.notes}; ${text}`.slice(0, MAX_NOTES_LENGTH);
  }

  #readDeclaration(text: string): boolean {
    const [, word, id, config = "", alias] = DECLARATION.exec(text) ?? [];
    if (id === undefined) return false;
    const label = alias ?? /alias"?\s*:\s*"([^"]*)"/.exec(config)?.[1] ?? id;
    const isActor = word?.toLowerCase() === "actor";
    this.sequences.at(-1)?.participants.set(plain(id), { label: plain(label), isActor });
    return true;
  }

  #readBlock(text: string, line: number): boolean {
    const [, opens, label = ""] = OPENS.exec(text) ?? [];
    const [, continues, nextLabel = ""] = CONTINUES.exec(text) ?? [];
    const last = this.#open.at(-1);
    const problem = (message: string): void => void this.#problems.push({ line, text: message });
    if (opens !== undefined) {
      const word = opens.toLowerCase();
      const keyword = word.replace("_over", "") as Frame["keyword"];
      const frame = { keyword, block: line, branch: 0, line, label, firstLabel: label };
      if (this.#open.length === MAX_DEPTH) problem(`blocks nest at most ${MAX_DEPTH} deep`);
      const isDrawn = word === "rect" || word === "box" || this.#open.length >= MAX_DEPTH;
      this.#open.push({ line, word, frame: isDrawn ? undefined : frame });
    } else if (continues !== undefined) {
      if (last?.frame === undefined) problem(`this \`${continues}\` is in no \`alt\` or \`par\``);
      else last.frame = { ...last.frame, branch: last.frame.branch + 1, line, label: nextLabel };
    } else if (!/^end$/i.test(text)) return false;
    else if (this.#open.pop() === undefined) problem("this `end` closes nothing");
    return true;
  }

  #readMessage(statement: string, line: number): void {
    const [head = "", ...rest] = statement.replace(/^\d+[.)]\s+/, "").split(":");
    const parts = ARROWS.map((arrow) => head.split(arrow)).find((it) => it.length > 1) ?? [];
    const [from = "", arrow = "", target = ""] = parts.map((it) => it.trim());
    const to = plain(target.replace(/^(?:[+-]|\(\))/, ""));
    const problem = (text: string): void => void this.#problems.push({ line, text });
    if (parts.length > 3) return problem("a line has one arrow; give each call a line of its own");
    if (from === "" || to === "") return problem(`"${statement.slice(0, 60)}" is no step; ${FORM}`);
    if (/x$/i.test(arrow)) {
      const text = `\`${arrow}\` draws a message that is lost, so this step was skipped`;
      return void this.#remarks.push({ line, text });
    }
    this.sequences.at(-1)?.messages.push({
      line,
      from: plain(from.replace(/\(\)$/, "")),
      to,
      arrow: arrow.endsWith(")") ? "open" : arrow.includes("--") ? "dotted" : "solid",
      text: plain(rest.join(":")),
      notes: this.#notes,
      frames: this.#open.slice(0, MAX_DEPTH).flatMap(({ frame }) => frame ?? []),
    });
    this.#notes = "";
  }
}

function plain(text: string): string {
  return text
    .replace(/<br\s*\/?>/gi, " ")
    .trim()
    .replace(/^"(.*)"$/, "$1");
}
