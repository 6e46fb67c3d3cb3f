import type { PythonInterface } from "../../model/python-interface.ts";

type Uses = Pick<PythonInterface, "sortsText" | "splitsText">;

/** Whitespace to only one of the two languages. */
const DISPUTED_SPACES = ["\x1c", "\x1d", "\x1e", "\x1f", "\x85", "\ufeff"];

/** Watches one run for text that means something else in Python than in JavaScript. */
export class OddText {
  /** Whether ordinary Python would fail this run, so that a failure does not count. */
  isExcuse = false;
  readonly #uses: Uses;
  #hasAstral = false;
  #hasHighUnit = false;
  #hasLoneSurrogate = false;

  constructor(uses: Uses) {
    this.#uses = uses;
  }

  /** @param isWide whether the text has a character above U+00FF */
  notePassed(text: string, isWide: boolean): void {
    if (this.#uses.splitsText) this.isExcuse ||= DISPUTED_SPACES.some((it) => text.includes(it));
    if (!isWide) return;
    this.#hasLoneSurrogate ||= /\p{Surrogate}/u.test(text);
    // JavaScript sorts by UTF-16 units, which puts the first of these ranges inside the second.
    this.#hasAstral ||= /[\u{10000}-\u{10ffff}]/u.test(text);
    this.#hasHighUnit ||= /[\u{d800}-\u{ffff}]/u.test(text);
    if (this.#uses.sortsText) this.isExcuse ||= this.#hasAstral && this.#hasHighUnit;
  }

  /** No Python programmer expects text that `encode` refuses. */
  noteRaised(exception: string): void {
    this.isExcuse ||= this.#hasLoneSurrogate && exception === "UnicodeEncodeError";
  }
}
