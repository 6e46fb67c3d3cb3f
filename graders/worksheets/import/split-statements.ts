import type { NumberedLine } from "../../designs/text/numbered-line.ts";

/** A label or attribute list that is still open after this many lines is treated as unclosed. */
const MAX_JOINED_LINES = 30;
/** Maximum lines to read. Higher than the limits on boxes and arrows combined. */
const MAX_LINES = 5000;
export const MAX_LINE_LENGTH = 2000;
const ENDS_IN_LINK = /(?:-->?|\.->?|==>?|&)(?:\s*\|[^|]*\|)?$/;
const BEGINS_WITH_LINK = /^(?:<?-[-.>]|<?==|& )/;

/**
 * The statements of a Mermaid text, each with its first line. A statement ends at a `;` or a line
 * break outside labels and brackets. Front matter, comments and directives are skipped.
 */
export function splitStatements(all: readonly NumberedLine[]): NumberedLine[] {
  const lines = withoutFrontMatter(
    all.map(({ text, line }) => ({ text: text.trim(), line })).filter(({ text }) => text !== ""),
  );
  const statements: NumberedLine[] = [];
  for (let at = 0; at < lines.length && at < MAX_LINES; at += 1) {
    const { text: first, line } = lines[at] as NumberedLine;
    if (first.length > MAX_LINE_LENGTH) {
      statements.push({ text: first, line });
      continue;
    }
    const ahead = lines.slice(at, at + MAX_JOINED_LINES).map(({ text }) => text);
    if (/^(?:%%\{|accDescr\s*\{)/.test(first)) {
      at += Math.max(
        0,
        ahead.findIndex((text) => text.includes(first.startsWith("%") ? "}%%" : "}")),
      );
    } else if (!/^(?:%%|acc(?:Title|Descr)\s*:)/.test(first)) {
      const { parts, length } = readStatements(ahead);
      statements.push(...parts.map((text) => ({ text, line })));
      at += length - 1;
    }
  }
  return statements;
}

function withoutFrontMatter(lines: readonly NumberedLine[]): readonly NumberedLine[] {
  if (lines[0]?.text !== "---") return lines;
  return lines.slice(lines.findIndex(({ text }, at) => at > 0 && text === "---") + 1);
}

/** The statements that begin on the first line, and how many lines they take. */
function readStatements(lines: readonly string[]): {
  readonly parts: string[];
  readonly length: number;
} {
  const scanner = new Scanner();
  let firstParts: string[] = [];
  let characters = 0;
  for (const [at, line] of lines.entries()) {
    const added = at === 0 ? line : `\n${line}`;
    characters += added.length;
    if (characters > MAX_LINE_LENGTH) break;
    scanner.read(added);
    if (at === 0) firstParts = scanner.parts;
    if (scanner.isOpen || BEGINS_WITH_LINK.test(lines[at + 1] ?? "")) continue;
    const { parts } = scanner;
    if (!ENDS_IN_LINK.test(parts.at(-1) ?? "")) return { parts, length: at + 1 };
  }
  return { parts: firstParts, length: 1 };
}

/**
 * Splits text into statements. It keeps its state between lines, so that an unclosed statement is not rescanned for
 * each line.
 */
class Scanner {
  readonly #parts = [""];
  #depth = 0;
  #isQuoted = false;
  #isInPipes = false;
  #isInComment = false;

  get parts(): string[] {
    return this.#parts.map((part) => part.trim()).filter(Boolean);
  }

  get isOpen(): boolean {
    return this.#isQuoted || this.#depth > 0 || this.#isInPipes;
  }

  read(text: string): void {
    for (const piece of text.split(/( %%|["|()[\]{};\n])/)) {
      if (piece === '"' && !this.#isInComment) this.#isQuoted = !this.#isQuoted;
      const isPlain = !this.isOpen;
      this.#isInComment ||= isPlain && piece === " %%";
      if (this.#isInComment) return;
      if (!this.#isQuoted) this.#nest(piece);
      if (isPlain && piece === ";") this.#parts.push("");
      else this.#parts[this.#parts.length - 1] += isPlain && piece === "\n" ? " " : piece;
    }
  }

  #nest(piece: string): void {
    if (this.#depth === 0 && piece === "|") this.#isInPipes = !this.#isInPipes;
    else if (this.#isInPipes) return;
    else if (["(", "[", "{"].includes(piece)) this.#depth += 1;
    else if ([")", "]", "}"].includes(piece)) this.#depth = Math.max(0, this.#depth - 1);
  }
}
