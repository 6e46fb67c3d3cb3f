import type { DesignNote } from "../design/design.ts";
import type { DesignParts } from "./document/read-design-parts.ts";
import { readStatements } from "./drawing/read-statements.ts";

/** A step, or the start of a policy or a data line, after any Markdown. */
const NOTATION =
  /^[\s>*+-]*(?:\w[\w ]{0,60}--?(?:>>|\))[\w ]+:|[`_]*(?:policy\W+\w+ ?=|data\W+\S+ holds ))/i;

/** Most worksheets have no such line outside the design, and the board reads a worksheet after each edit. */
const STATEMENT_START = /\b(?:polic(?:y|ies)|data)[*_` ]*:|^#+ .*polic/i;

/** Reports the steps, policies and data lines that stand where kata does not read them. */
export function misplacedText({ outside = [], quoted = [] }: DesignParts): DesignNote[] {
  const all = [...outside, ...quoted].toSorted((a, b) => a.line - b.line);
  // A formatter may have wrapped a statement, or joined it to other lines.
  const mayState = all.some(({ text }) => STATEMENT_START.test(text));
  const { policies, data } = readStatements(mayState ? all : []);
  const stated = [...policies.filter(({ settings }) => settings.length > 0), ...data];
  const lines = new Set(stated.map(({ line }) => line));
  for (const { line, text } of outside) if (NOTATION.test(text)) lines.add(line);
  return all
    .filter(({ line }) => lines.has(line))
    .map(({ line, text }) => ({ line, rule: "text-misplaced", params: { written: text.trim() } }));
}
