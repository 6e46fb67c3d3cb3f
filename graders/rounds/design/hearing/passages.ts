import { followBrackets } from "../../../designs/text/brackets.ts";

/** What joins one item of a spoken list to the next. */
const CONNECTIVES = new Set([
  "",
  "and",
  "then",
  "also",
  "plus",
  "a",
  "an",
  "the",
  "table",
  "finally",
]);

/** A text up to the end of its first sentence, without the words that only lead on to the next item. */
export function untilSentenceEnds(text: string): string {
  const end = [...text.matchAll(/[.?!;](?:\s|$)|\n/g)].find(
    ({ index }) => !hasOpenBracket(text.slice(0, index)),
  );
  return withoutConnective(text.slice(0, end?.index));
}

export function withoutConnective(text: string): string {
  const pieces = text.split(/(?=[\s,;.])/);
  const last = pieces.findLastIndex(
    (it) => !CONNECTIVES.has(it.replace(/^[\s,;.]/, "").toLowerCase()),
  );
  return pieces.slice(0, last + 1).join("");
}

/** The lines of a text, cut before each of these line numbers. What stands before the first is left out. */
export function blocksFrom(text: string, starts: readonly number[]): string[] {
  const lines = text.split("\n");
  return starts.map((start, at) =>
    lines
      .slice(start - 1, (starts[at + 1] ?? Infinity) - 1)
      .filter((line) => !line.trim().startsWith("```"))
      .join("\n")
      .trimEnd(),
  );
}

export function hasOpenBracket(text: string): boolean {
  return followBrackets(`${text})`, 1).end === -1;
}
