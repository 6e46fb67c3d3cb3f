import type { Assignment, Condition } from "../../model/statement.ts";
import type { Pairs } from "./brackets.ts";
import type { Ambiguity } from "./reading.ts";
import { stemSet, type Token, tokenize } from "./tokenize.ts";
import { NEGATING } from "./word-lists.ts";

/** A range of tokens. `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * The temporary attribute name for a guard's column while a statement is parsed. It keeps that column
 * apart from an idempotency key's column, since both are stored as `column`.
 */
export const GUARD_COLUMN = "guardColumn";

/** Marks that end a clause. */
const CLAUSE_ENDS = new Set([
  ",",
  ";",
  "(",
  ")",
  "{",
  "}",
  "[",
  "]",
  "-",
  "—",
  "–",
  ".",
  "→",
  "->",
]);

/**
 * The parsing state of one statement. Each token starts out "open" (unparsed), and ends up
 * read, ignored, or part of an ambiguity.
 */
export class ParseState {
  readonly tokens: readonly Token[];
  /** What its phrases say. */
  readonly attributes: Map<string, string> = new Map();
  readonly assignments: Assignment[] = [];
  /** The conditions on its row. `isClaimed` marks those after "only if", which the author calls a guard. */
  readonly conditions: (Condition & { readonly isClaimed?: boolean })[] = [];
  readonly ambiguities: (Span & Pick<Ambiguity, "about">)[] = [];
  readonly text: string;
  /** The position of the verb, or else of the first word after an opening condition. */
  headAt = 0;
  /** The words of the check that follows it. */
  check: string | undefined;
  readonly #states: ("read" | "ignored" | "ambiguous" | undefined)[] = [];

  constructor(text: string) {
    this.text = text;
    this.tokens = tokenize(text);
  }

  /** Whether the token exists and is still unparsed: not read, ignored or marked as ambiguous. */
  isOpen(at: number): boolean {
    return this.tokens[at] !== undefined && this.#states[at] === undefined;
  }

  isAllOpen({ start, end }: Span): boolean {
    return this.#states.slice(start, end).every((state) => state === undefined);
  }

  /** Returns the indexes of the unparsed tokens in a span. The default span is the whole statement. */
  openIn({ start, end }: Span = { start: 0, end: this.tokens.length }): number[] {
    return [...this.tokens.keys()].filter((at) => at >= start && at < end && this.isOpen(at));
  }

  /** The stem of a token, or "" beyond the ends. */
  stemAt(at: number): string {
    return this.tokens[at]?.stem ?? "";
  }

  /** Whether a token is one of the space-separated words or marks in `words`. Inflection does not matter. */
  is(at: number, words: string): boolean {
    return stemSet(words).has(this.stemAt(at));
  }

  /** Whether a token negates or hedges its clause, as "not", "maybe" and "?" do. */
  isHedge(at: number): boolean {
    return NEGATING.has(this.stemAt(at)) || this.is(at, "?");
  }

  /** Converts a character offset to a token index: the index after the last token that starts before the offset. */
  endOfText(offset: number): number {
    return this.tokens.findLastIndex(({ start }) => start < offset) + 1;
  }

  read(start: number, end: number = start + 1): void {
    for (let at = start; at < end; at += 1) this.#states[at] = "read";
  }

  ignore(start: number, end: number = start + 1): void {
    for (let at = start; at < end; at += 1) this.#states[at] = "ignored";
  }

  markAmbiguous(about: Ambiguity["about"], span: Span): void {
    this.ambiguities.push({ about, ...span });
    for (let at = span.start; at < span.end; at += 1) this.#states[at] = "ambiguous";
  }

  /**
   * Records the attributes that a span states, and marks the span as read. If they contradict
   * earlier words, marks it as ambiguous instead.
   */
  state(stated: Pairs, span: Span): void {
    const isGuard = stated.some(([name]) => name === "guard");
    const pairs = stated.map(
      ([name, value]) => [isGuard && name === "column" ? GUARD_COLUMN : name, value] as const,
    );
    // Two changes of `mode` are not contradictions: any mode may refine `update`, and SQL's `ON
    // CONFLICT` may override `insert`.
    const contradicts = pairs.some(([name, value]) => {
      const old = this.attributes.get(name) ?? value;
      const isSql = name === "mode" && old === "insert" && this.stemAt(span.start) === "on";
      return old !== value && !(name === "mode" && old === "update") && !isSql;
    });
    if (contradicts) return this.markAmbiguous("words", span);
    for (const [name, value] of pairs) this.attributes.set(name, value);
    if (pairs.length > 0) this.read(span.start, span.end);
    else this.ignore(span.start, span.end);
  }

  /** Adds a free-text condition for running the step to the attribute `if`, and marks its span as read. */
  addCondition(words: string, { start, end }: Span): void {
    const earlier = this.attributes.get("if");
    this.attributes.set("if", earlier === undefined ? words : `${earlier} and ${words}`);
    this.read(start, end);
  }

  /** The tokens around a token, up to the nearest commas, dashes or parentheses. */
  clauseAround(at: number): Span {
    const isEnd = (token: Token | undefined): boolean => !token || CLAUSE_ENDS.has(token.text);
    let [start, end] = [at, at + 1];
    while (!isEnd(this.tokens[start - 1])) start -= 1;
    while (!isEnd(this.tokens[end])) end += 1;
    return { start, end };
  }

  textOf({ start, end }: Span): string {
    const [from, to] = [this.tokens[start]?.start ?? 0, this.tokens[end - 1]?.end ?? 0];
    if (end <= start) return "";
    // Quotes are not tokens, so a closing quote may lie just past the span. Include it.
    const words = this.text.slice(from, to);
    const quote = this.text[to] ?? "";
    const isUnclosed = /["']/.test(quote) && words.split(quote).length % 2 === 0;
    const whole = isUnclosed ? words + quote : words;
    const isUnopened = this.text[from - 1] === '"' && whole.split('"').length % 2 === 0;
    return isUnopened ? `"${whole}` : whole;
  }

  /** Returns a span's original text, including trailing characters that are not part of any token. */
  sourceOf({ start, end }: Span): string {
    return this.text
      .slice(this.tokens[start]?.start, this.tokens[end]?.start)
      .replace(/[ .]+$/, "");
  }

  /** Returns the text of each run of tokens that are neither read nor ambiguous, without punctuation at its ends. */
  ignoredRuns(): string[] {
    const runs: Span[] = [];
    let isInRun = false;
    for (const [at, { kind, stem }] of this.tokens.entries()) {
      const isIgnored = this.#states[at] === undefined || this.#states[at] === "ignored";
      if (!isIgnored) isInRun = false;
      if (!isIgnored || kind === "mark" || stem === "and" || stem === "but") continue;
      const start = isInRun ? (runs.pop()?.start ?? at) : at;
      runs.push({ start, end: at + 1 });
      isInRun = true;
    }
    return runs.map((run) => this.textOf(this.#withClosingMarks(run)));
  }

  /** Extends a span to include the closing parentheses of any that open inside it. */
  #withClosingMarks({ start, end }: Span): Span {
    const depth = this.tokens[start]?.depth ?? 0;
    let last = end;
    while ((this.tokens[last - 1]?.depth ?? 0) > depth && this.tokens[last]?.kind === "mark")
      last += 1;
    return { start, end: last };
  }
}
