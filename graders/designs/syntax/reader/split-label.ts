import { memoized } from "../../text/memoized.ts";
import { BLOCK_COMMENT, withClosedComments } from "../sql/comments.ts";
import { type Pairs, splitAtBrackets } from "./brackets.ts";
import { type Code, findCode } from "./find-code.ts";
import { phraseAt } from "./match-phrase.ts";
import { tidyText, type Token, tokenize } from "./tokenize.ts";
import { CONDITIONS } from "./word-lists.ts";
import { isAccess, verbOf } from "./verb-table.ts";

/** One statement of a label, before its words are read. */
export interface WrittenStatement {
  readonly words: string;
  /** The SQL or the Redis command that its words start with. Phrases may follow. */
  readonly code?: Code;
  /** The attributes in its brackets. Undefined if it has no brackets. */
  readonly pairs: Pairs | undefined;
  /** What joins it to the previous statement, such as `+` or "and". Empty for the first. */
  readonly joint: string;
}

export interface SplitLabel {
  readonly statements: readonly WrittenStatement[];
  readonly comment: string;
}

/** `--` starts a comment only after code or a `where`. Elsewhere it is a dash. So does `#` without a space, as in `#AND`. */
const COMMENT_MARK =
  /(?:^| )(?:\/\/|#)(?: |$)| ?(?:--|#(?=(?:and|or|for)\b))(?<=(?:\bwhere\b|__code\d+__).*)/i;
/** Stands for a piece of code while a label is split, since code has its own `+`, commas and brackets. */
const CODE_MARK = /(?:write|commit) __code(\d+)__/g;
/** Matches a quoted value or a comment, in which no statement starts. */
const ENCLOSED = new RegExp(`(?<== ?|if )(?:'[^']*'|"[^"]*")|${BLOCK_COMMENT}`, "g");
/** Matches the rest of a sum and its comparison: `+ amount <=` in `WHERE refunded + amount <= paid`. */
const COMPARED_SUM = /^(?:[+*/-] ?[\w.:$?]+ ?)+[<>][= \d]/;
const JOINTS = new Set([";", ",", "&", "and", "then"]);

/**
 * Splits a label into its statements and its comment. The result does not depend on the
 * step's boxes, so any edit can find a statement again.
 */
export const splitLabel: (label: string) => SplitLabel = memoized((label): SplitLabel => {
  const text = tidyText(label);
  const pieces = findCode(text);
  if (pieces.length === 0) return splitWords(withClosedComments(label));
  const marked = pieces.reduceRight((rest, { start, length, statement }, at) => {
    const verb = statement.kind === "transaction" ? "commit" : "write";
    const previous = pieces[at - 1];
    const lacksJoint = previous && text.slice(previous.start + previous.length, start) === " ";
    return `${rest.slice(0, start)}${lacksJoint ? "; " : ""}${verb} __code${at}__${rest.slice(start + length)}`;
  }, text);
  const restored = (words: string): string =>
    words.replace(CODE_MARK, (mark, at: string) => {
      const piece = pieces[Number(at)];
      return piece === undefined ? mark : text.slice(piece.start, piece.start + piece.length);
    });
  const { statements, comment } = splitWords(marked);
  return {
    statements: statements.map((it) => {
      const [first] = it.words.matchAll(CODE_MARK);
      const code = first?.index === 0 ? pieces[Number(first[1])] : undefined;
      return { ...it, words: restored(it.words), ...(code && { code }) };
    }),
    comment: restored(comment),
  };
});

function splitWords(label: string): SplitLabel {
  const { before, pairs, after } = splitAtBrackets(label);
  const mark = COMMENT_MARK.exec(before);
  const own = statementsIn(tidyText(before.slice(0, mark?.index)), pairs);
  if (mark !== null) {
    const comment = `${before.slice(mark.index + mark[0].length).trim()} ${after}`.trim();
    return { statements: own, comment };
  }
  if (own.at(-1)?.words === "" || !startsStatement(after))
    return { statements: own, comment: after.replace(/^\/\/(?: |$)/, "") };
  const { statements, comment } = splitWords(after.slice(1).trim());
  const later = statements.map((it, at) => (at === 0 ? { ...it, joint: "+" } : it));
  return { statements: [...own, ...later], comment };
}

/** Whether the text after brackets is `+` and a further statement. Any other text there is the comment. */
function startsStatement(text: string): boolean {
  if (!text.startsWith("+")) return false;
  const tokens = tokenize(tidyText(text.slice(1)));
  const [first, second] = tokens;
  if (first?.kind !== "word" || first.followsArticle) return false;
  const isBareName = second === undefined || second.text === "[" || second.text === "+";
  return isBareName || isStatementVerb(tokens, 0) || first.stem === "work";
}

function statementsIn(text: string, pairs: Pairs | undefined): WrittenStatement[] {
  const tokens = tokenize(text);
  const statements: WrittenStatement[] = [];
  let [start, joint, hasVerb] = [0, "", false];
  const quotes = [...text.matchAll(ENCLOSED)];
  // A verb in an opening condition is not the statement's own: "if it does not exist, insert links".
  const opening = CONDITIONS.has(tokens[0]?.stem ?? "")
    ? tokens.findIndex((it) => it.text === ",")
    : -1;
  for (const [at, token] of tokens.entries()) {
    const isQuoted = quotes.some(
      ({ index, 0: quote }) => index < token.start && token.start < index + quote.length,
    );
    if (token.depth > 0 || token.start < start || at < opening || isQuoted) continue;
    const isPlus = token.text === "+" && isJoiningPlus(text, tokens, at, hasVerb);
    const next = isPlus ? at + 1 : hasVerb ? verbAfterJoints(tokens, at) : undefined;
    if (next === undefined) {
      hasVerb ||= isStatementVerb(tokens, at) || token.text === "+=" || token.text === "-=";
      continue;
    }
    statements.push({ words: text.slice(start, token.start).trim(), pairs: undefined, joint });
    [start, joint] = [tokens[next - 1]?.end ?? token.end, token.text];
  }
  return [...statements, { words: text.slice(start).trim(), pairs, joint }];
}

/** Whether a `+` joins two statements. It does not in "C++", in "100+ rows", in `count = count + n`, or inside a phrase. */
function isJoiningPlus(
  text: string,
  tokens: readonly Token[],
  at: number,
  hasVerb: boolean,
): boolean {
  const [plus, next] = tokens.slice(at, at + 2);
  if (plus === undefined || at === 0 || (next?.kind !== "word" && next?.kind !== "key"))
    return false;
  if (phraseAt(tokens, at, "write") !== undefined || isSum(text, tokens, at)) return false;
  const hasSpaces = text[plus.start - 1] === " " && text[plus.end] === " ";
  return (
    hasSpaces || (hasVerb && text[plus.start - 1] !== "+" && tokens[at - 1]?.kind !== "number")
  );
}

/** Whether a `+` is arithmetic inside a value, as in `total = price + tax`, `n = 1 + n` or `now() + interval '1 day'`. */
function isSum(text: string, tokens: readonly Token[], at: number): boolean {
  const before = text.slice(0, tokens[at]?.start);
  const isOperand =
    /(?:[=<>] ?|\b(?:set|,) ?\w+ to |\bis (?:before|after) )(?!true |false |null )\p{L}[\w.]*(?:\(\))? ?$/iu.test(
      before,
    );
  const next = tokens[at + 1]?.text.toLowerCase() ?? "";
  const startsStep =
    next === "outbox" || (isStatementVerb(tokens, at + 1) && tokens[at + 2]?.kind === "word");
  const assigned = /\b(\w+) ?= ?[^\s=]+ ?$/.exec(before)?.[1]?.toLowerCase();
  const isBounded =
    /\b(?:where|if)\b/i.test(before) && COMPARED_SUM.test(text.slice(before.length));
  return isBounded || next === "interval" || next === assigned || (isOperand && !startsStep);
}

/** Returns the index of the verb that follows one or more separators, as in ", and then insert". */
function verbAfterJoints(tokens: readonly Token[], start: number): number | undefined {
  let at = start;
  while (JOINTS.has(tokens[at]?.stem ?? "")) at += 1;
  if (at === start || !isStatementVerb(tokens, at)) return undefined;
  // Skip words that only look like verbs: `record` in `SELECT id, record FROM …`, and `set` in `, set status = 'x'`.
  const [next, third] = tokens.slice(at + 1, at + 3);
  const isColumn = next === undefined || next.text === "," || next.stem === "from";
  const isAssignment =
    tokens[at]?.stem === "set" &&
    (third?.kind === "operator" ||
      (third?.stem === "to" && verbOf(tokens[0])?.attributes["mode"] === "update"));
  const endsTransaction = verbOf(tokens[at])?.means === "commit";
  if (isAssignment || (isColumn && tokens[start]?.text === "," && !endsTransaction))
    return undefined;
  return at;
}

/**
 * Whether a token is a verb for a store (read, write, delete, begin or commit), and not the
 * start of a phrase or a comparison.
 */
function isStatementVerb(tokens: readonly Token[], at: number): boolean {
  const token = tokens[at];
  const means = verbOf(token)?.means;
  if (token === undefined || token.followsArticle || tokens[at + 1]?.kind === "operator")
    return false;
  if (!isAccess(means) && means !== "begin" && means !== "commit") return false;
  return ["write", "read", "deliver", "call"].every((it) => !phraseAt(tokens, at, it));
}
