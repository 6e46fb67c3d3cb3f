import type { Box } from "../../design/design.ts";
import { findName, isSameName } from "../../text/names.ts";
import { phraseAt } from "../reader/match-phrase.ts";
import { splitLabel } from "../reader/split-label.ts";
import { type Token, tokenize } from "../reader/tokenize.ts";
import { type Verb, verbOf } from "../reader/verb-table.ts";
import { CONDITIONS, FUNCTION_WORDS } from "../reader/word-lists.ts";

/** A box's name in a sentence. Several boxes may fit it. */
export interface NamedBox {
  readonly words: string;
  readonly boxes: readonly Box[];
}

/** What a line without an arrow says about its two boxes. */
export interface Sentence {
  readonly subject: NamedBox | undefined;
  /** The words before the verb that are neither a box nor a clause. */
  readonly unknownSubject: string;
  readonly verb: Verb | undefined;
  /** The boxes that directly follow the verb or a preposition. */
  readonly objects: readonly NamedBox[];
  /** The line without its subject. */
  readonly label: string;
}

const MAX_NAME_TOKENS = 7;
const BEFORE_BOX = new Set(["to", "from", "in", "into", "at", "on", "via"]);
const FILLERS = new Set(["we", "also", "first", "now"]);
const PHRASE_VERBS = ["write", "read", "send", "deliver", "call"];

/** The boxes that some words name: by the whole name, or else by the name without its parentheses, or by the product. */
export function boxesCalled(words: string, boxes: readonly Box[]): Box[] {
  const namings: ((box: Box) => string)[] = [
    ({ name }) => name,
    ({ name }) => name.replace(/\s*\(.*/, ""),
    ({ product = "" }) => product,
  ];
  const exact = boxes.filter(({ name }) => name === words);
  const fitting = namings.map((nameOf) =>
    boxes.filter((box) => nameOf(box) !== "" && isSameName(nameOf(box), words)),
  );
  return [exact, ...fitting].find((it) => it.length > 0) ?? [];
}

/** Finds a line's subject, its verb and the boxes that it names. The reader gives the words their meaning. */
export function findNamedBoxes(
  line: string,
  boxes: readonly Box[],
  data: readonly string[],
): Sentence {
  const text = splitLabel(line).statements[0]?.words ?? "";
  const tokens = tokenize(text);
  const open = outsideClauses(tokens);
  const textOf = (start: number, end: number): string =>
    text.slice(tokens[start]?.start, tokens[end - 1]?.end);
  const boxAt = (start: number): (NamedBox & { readonly end: number }) | undefined => {
    for (let end = Math.min(start + MAX_NAME_TOKENS, tokens.length); end > start; end -= 1) {
      const [words, last] = [textOf(start, end), tokens[end - 1]];
      if ((last?.kind === "mark" && last.text !== ")") || findName(data, words)) continue;
      const named = boxesCalled(words, boxes);
      const fitting = named.length > 0 ? named : boxes.filter(({ kind }) => kind === words);
      if (fitting.length > 0 && !words.includes("(") === !words.includes(")"))
        return { words, boxes: fitting, end };
    }
    return undefined;
  };
  const isVerb = (at: number): boolean =>
    verbOf(tokens[at]) !== undefined &&
    tokens[at]?.followsArticle === false &&
    tokens[at + 1]?.kind !== "operator" &&
    !BEFORE_BOX.has(tokens[at - 1]?.stem ?? "");

  const isFiller = ({ stem }: Token): boolean => FUNCTION_WORDS.has(stem) || FILLERS.has(stem);
  const [first = tokens.length] = open.filter((at) => !isFiller(tokens[at] as Token));
  const opening = boxAt(first);
  // In "cache posts" and "search index", the first word is the verb even if a box has that name.
  const isOneVerb = opening?.end === first + 1 && isVerb(first);
  const next = tokens[opening?.end ?? -1];
  const isSubject =
    opening !== undefined &&
    next?.kind === "word" &&
    (isOneVerb
      ? isVerb(opening.end) && next.text.endsWith("s") && !findName(data, next.text)
      : isVerb(opening.end) || next.text.endsWith("s"));
  const start = isSubject ? opening.end : first;
  const verbAt = open.find((at) => at >= start && isVerb(at));

  const objects: NamedBox[] = [];
  let end = start;
  for (const at of open) {
    const isPlaced = at === (verbAt ?? start) + 1 || BEFORE_BOX.has(tokens[at - 1]?.stem ?? "");
    const named = at >= end && isPlaced ? boxAt(at) : undefined;
    if (named === undefined) continue;
    objects.push(named);
    end = named.end;
  }
  return {
    subject: isSubject ? opening : undefined,
    unknownSubject: verbAt === undefined || verbAt === start ? "" : textOf(start, verbAt),
    verb: verbOf(tokens[verbAt ?? -1]),
    objects,
    label: isSubject ? line.replace(opening.words, "").replace(/^(?:the|an?)? +/i, "") : line,
  };
}

/** The positions of the words that are in no phrase, in no condition and in no parentheses. */
function outsideClauses(tokens: readonly Token[]): number[] {
  const open: number[] = [];
  let clauseEnd = 0;
  for (const [at, { kind, depth, stem }] of tokens.entries()) {
    for (const verb of PHRASE_VERBS)
      clauseEnd = Math.max(clauseEnd, phraseAt(tokens, at, verb)?.end ?? 0);
    if (at >= clauseEnd && CONDITIONS.has(stem)) {
      const comma = tokens.findIndex(({ text }, later) => later > at && text === ",");
      clauseEnd = comma < 0 ? tokens.length : comma;
    }
    if (at >= clauseEnd && depth === 0 && kind !== "mark") open.push(at);
  }
  return open;
}
