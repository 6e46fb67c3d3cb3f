import { accepts, DURATION } from "../../task/attributes.ts";
import { generalAttribute } from "../../task/further-attributes.ts";
import { DATA_NAME } from "../../text/data-name.ts";
import { memoized } from "../../text/memoized.ts";
import { readPhrases } from "../phrases/read-phrase.ts";
/*
 *   message = part {" + " part} [comment]
 *   part    = [operation [name]] ["[" attribute=value {", " attribute=value} "]"]
 *
 * A comment needs brackets before it, even empty ones. Phrases before the brackets state attributes too.
 */

export interface MessagePart {
  /** The text before the part's brackets. */
  readonly words: string;
  /** The attributes in the brackets. Undefined if there are no brackets. */
  readonly pairs: readonly (readonly [name: string, value: string])[] | undefined;
}

export interface ParsedMessage {
  readonly parts: readonly MessagePart[];
  readonly comment: string;
  /** Whether the attributes were written as phrases. */
  readonly isPhrase?: true;
}

/** A diagram's line: the arrow, the message, and a hidden Mermaid comment. */
const LINE = /^([^:]*?)(?::(.*?))?(\s%%.*)?$/s;
const BRACKETS = /\[( *|[^[\]=]*=[^[\]]*)\]/;
/** A `+` after brackets that starts another part. Any other text there is the comment. */
const GOES_ON =
  /^\+ *(?:(?:read|write|delete|work) |(?:(?:update|insert|upsert|increment) )?\p{L}[\p{L}\p{M}\w]* *(?:$|[[+]))/iu;
/** A typed step followed by `+`. Only then does `+` split without spaces, so "C++" and "100+ rows" stay whole. */
const EXACT_START = /^(?:read|write|delete|work) +\p{L}[\p{L}\p{M}\w]* *\+/iu;
const ANY_PLUS = / \+ |(?<!\+)\+(?= *\p{L})/u;
const STEP = new RegExp(
  String.raw`^((?:read|write|delete|work)(?= )|send|deliver|ack|relay|call|hold|push)( +${DATA_NAME})?\.?$`,
  "iu",
);
/** Attributes in loose syntax, `(ttl=1m)` or `[ttl: 1m]`, in a part that has no other square brackets. */
const LOOSE_BRACKETS = /^([^[]*?)[([]([^()[\]=:]+[=:][^()[\]]+)[)\]](?![^+]*\[)/;

/** Parses a message in either form. `printMessage` writes brackets, so every edit stores what a phrase has said. */
export const parseMessage: (text: string) => ParsedMessage = memoized((text): ParsedMessage => {
  const written = withLaterPhrases(parseNotation(text));
  const hasBrackets = text.includes("[");
  const steps = readPhrases(hasBrackets ? written.parts.map((it) => it.words).join(" + ") : text);
  if (steps === undefined || (hasBrackets && steps.length !== written.parts.length)) return written;
  const parts = steps.map((step, at) => {
    const { pairs = [] } = written.parts[at] ?? {};
    return pairs.length === 0 ? step : { ...step, pairs: [...(step.pairs ?? []), ...pairs] };
  });
  return { parts, comment: written.comment, isPhrase: true };
});

/** Reads `+ update seats with a lock` after brackets as further parts instead of a comment. */
function withLaterPhrases(message: ParsedMessage): ParsedMessage {
  const later = message.comment.startsWith("+") && parseMessage(message.comment.slice(1));
  if (!later || !later.isPhrase) return message;
  const parts = [...message.parts, ...later.parts];
  return parts.some(({ words }) => words === "") ? message : { ...later, parts };
}

/** Parses a message, and takes any phrase for free text. */
export const parseNotation: (text: string) => ParsedMessage = memoized((written) => {
  const text = written.replace(LOOSE_BRACKETS, withExactBrackets);
  const brackets = BRACKETS.exec(text);
  const pairs = brackets === null ? undefined : readPairs(brackets[1] ?? "");
  const parts = text
    .slice(0, brackets?.index)
    .split(EXACT_START.test(text) ? ANY_PLUS : " + ")
    .map((words, at, all) => ({
      words: words.trim().replace(STEP, (_, verb: string, name = "") => verb.toLowerCase() + name),
      pairs: at === all.length - 1 ? pairs : undefined,
    }));
  const rest = brackets === null ? "" : text.slice(brackets.index + brackets[0].length).trim();
  if (parts.at(-1)?.words === "" || !GOES_ON.test(rest)) return { parts, comment: rest };
  const more = parseNotation(rest.slice(1));
  return { parts: [...parts, ...more.parts], comment: more.comment };
});

/** Reads `ttl=1m, Mode: Add`. Known names and values get kata's letter case. */
export function readPairs(text: string): [name: string, value: string][] {
  const pairs = text.replace(/ *= */g, "=").split(/,(?!\d{3})|;|(?<![:\s])\s+(?=\w+[=:])/);
  return pairs
    .filter((pair) => pair.trim() !== "")
    .map((pair) => {
      const [written = "", value = ""] = pair.split(/[=:](.*)/).map((it) => it.trim());
      const [name = written, attribute] = generalAttribute(written) ?? [];
      const isChoice =
        Object.hasOwn(attribute?.choices ?? {}, value.toLowerCase()) && !/^\d/.test(value);
      return [name, isChoice ? value.toLowerCase() : value];
    });
}

/** Rewrites loose attributes as `[name=value]` if all are valid. Otherwise they are prose: `GET (page=2)`. */
function withExactBrackets(whole: string, words: string, inside: string): string {
  const pairs = readPairs(inside);
  const areAttributes = pairs.every(([name, value]) => {
    const attribute = generalAttribute(name)?.[1];
    const lacksUnit = attribute?.form === DURATION && /^\d/.test(value) && STEP.test(words.trim());
    return attribute !== undefined && (accepts(attribute, value) || lacksUnit);
  });
  const isRepeated = new Map(pairs).size < pairs.length;
  return areAttributes && !isRepeated
    ? `${words}[${pairs.map((it) => it.join("=")).join(", ")}]`
    : whole;
}

export function printMessage({ parts, comment }: ParsedMessage): string {
  const texts = parts.map(({ words, pairs }, at) => {
    const hasBrackets = pairs !== undefined || (comment !== "" && at === parts.length - 1);
    return hasBrackets ? `${words} [${(pairs ?? []).map((it) => it.join("=")).join(", ")}]` : words;
  });
  return `${texts.join(" + ")} ${comment}`.trim();
}

/** The message in a diagram's line. */
export function messageIn(line: string, parse: typeof parseMessage = parseMessage): ParsedMessage {
  const text = LINE.exec(line)?.[2] ?? "";
  return parse(text.trim().replace(/^"(.*)"$/, "$1"));
}

/** Applies a change to the message in a diagram's line. */
export function withMessage(
  line: string,
  change: (message: ParsedMessage) => ParsedMessage,
  parse: typeof parseMessage = parseMessage,
): string {
  const [, arrow, , hidden = ""] = LINE.exec(line) ?? [];
  const message = messageIn(line, parse);
  return `${arrow}: ${printMessage(change(message))}${hidden}`;
}

export function withAttribute(line: string, part: number, name: string, value: string): string {
  return withMessage(line, ({ parts, comment }) => {
    const { words = "", pairs = [] } = parts[part] ?? {};
    const changed = { words, pairs: [...new Map(pairs).set(name, value)] };
    return { parts: parts.toSpliced(part, 1, changed), comment };
  });
}

/** Escapes `;`, which ends a Mermaid statement, and `#`, which hides the rest of the line. */
export function escapeForMermaid(text: string): string {
  return text.replace(/#\w+;|[#;]/g, (it) => (it.length > 1 ? it : `#${it.charCodeAt(0)};`));
}
