import { splitWords } from "../../prose/words.ts";
import { type NumberedLine, numberLines } from "../../text/numbered-line.ts";
import { readGraphql } from "./read-graphql.ts";
import { readHead } from "./read-head.ts";
import { readOpenApi } from "./read-open-api.ts";
import type { OperationHead, WrittenOperation } from "./written-operation.ts";

const MAX_OPERATIONS = 100;
const MAX_LINE_LENGTH = 500;
const MAX_DETAILS_LENGTH = 3000;
/** Larger than any API written by hand, and small enough for the parsers to be quick. */
const MAX_DOCUMENT_LENGTH = 100_000;

const ARROW = /\s*(?:->|=>|→|⇒|\breturns?\b:?|\bresponse:)\s*/i;
/** A line that describes the operation above it, even after a blank line. */
const DETAIL =
  /^(?:[{}"[]|->|(?:details|body|request|response|returns?|param\w*|query|headers?|input|output)\b(?! \w+\())/i;
const TYPE = /^[ \t]*(?:export )?(?:message|input|interface|type) (\w+)(?: =)? ?\{([^{}]*)\}/gm;

/**
 * Parses HTTP lines, calls, proto, GraphQL, OpenAPI and socket messages, as bullets, table rows or
 * plain lines. A line that starts no operation belongs to the previous one.
 * @param firstLine the line of the file on which the text begins
 */
export function parseOperations(source: string, firstLine: number): WrittenOperation[] {
  const text = source.slice(0, MAX_DOCUMENT_LENGTH);
  const lines =
    readOpenApi(text, firstLine) ?? readGraphql(text, firstLine) ?? numberLines(text, firstLine);
  const types = new Map([...text.matchAll(TYPE)].map(([, name = "", body = ""]) => [name, body]));
  return group(joinLabeled(lines)).map(({ head, line, texts }) => {
    const { sent, returned } = splitDirections([head.rest, ...texts.slice(1)]);
    // The cursor of `rpc GetFeed(FeedRequest)` is in its message.
    const fields = (sent.match(/\b[A-Z]\w+/g) ?? [])
      .slice(0, 10)
      .flatMap((name) => types.get(name) ?? []);
    const all = [...texts, ...fields].join(" ").slice(0, MAX_DETAILS_LENGTH);
    return {
      ...head,
      line,
      text: texts[0] ?? "",
      all: { text: all, line, words: splitWords(all) },
      input: [sent, ...fields].join(" ").slice(0, MAX_DETAILS_LENGTH),
      output: returned,
    };
  });
}

/**
 * Splits request from response at the arrow. A line that starts with "Body" is always the request.
 */
function splitDirections(lines: readonly string[]): {
  readonly sent: string;
  readonly returned: string;
} {
  const pieces = lines
    .join("\n")
    .split(/\n(?=body|request|param|query|input|header|\{)/i)
    .map((it) => it.split(ARROW));
  const joined = (texts: readonly string[]): string => texts.join(" ").replaceAll("\n", " ").trim();
  return {
    sent: joined(pieces.map(([it = ""]) => it)),
    returned: joined(pieces.flatMap((it) => it.slice(1))),
  };
}

interface Group {
  readonly head: OperationHead;
  readonly line: number;
  readonly texts: string[];
}

function group(lines: readonly NumberedLine[]): Group[] {
  const groups: Group[] = [];
  let open: Group | undefined;
  let isAfterBlank = false;
  let root = "";
  for (const { text: raw, line } of lines) {
    if (groups.length >= MAX_OPERATIONS) break;
    const text = plain(raw.slice(0, MAX_DETAILS_LENGTH));
    const isDetail =
      DETAIL.test(text) && !/^\{ ?"?(?:type|action|event|op)\b|^-> ?[a-z]/.test(text);
    const head =
      isDetail && open !== undefined
        ? undefined
        : readHead(`${/^\w+[(:]/.test(text) ? root : ""}${text.slice(0, MAX_LINE_LENGTH)}`);
    const block = /^type (Query|Mutation|Subscription)\b/.exec(text)?.[1];
    if (block !== undefined || text === "}") root = block === undefined ? "" : `${block} `;
    if (head !== undefined) {
      open = { head, line, texts: [text] };
      groups.push(open);
    } else if (isHeading(raw, isAfterBlank) && !isDetail) {
      open = undefined;
    } else if (text !== "") {
      open?.texts.push(text);
    }
    isAfterBlank = text === "";
  }
  return groups;
}

/** Whether a line introduces the next operation or a type, and so ends the previous operation. */
function isHeading(raw: string, isAfterBlank: boolean): boolean {
  return (
    /^(?:#|\*\*[^*]+\*\*\s*$|(?:message|input|interface|type) \w)/.test(raw) ||
    (isAfterBlank && /^[\w/]/.test(raw))
  );
}

/** Joins "Method: POST" and "Path: /tweets" from consecutive lines, in either order. */
function joinLabeled(lines: readonly NumberedLine[]): NumberedLine[] {
  const valueOf = (at: number): string | undefined =>
    /^(?:method|verb|path|url|route|endpoint) ?: (\S+)$/i.exec(
      plain(lines[at]?.text.slice(0, MAX_LINE_LENGTH) ?? ""),
    )?.[1];
  const joined: NumberedLine[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    const current = lines[at] as NumberedLine;
    const pair = [valueOf(at), valueOf(at + 1)];
    const isPair = !pair.includes(undefined);
    joined.push(isPair ? { ...current, text: pair.join(" ") } : current);
    if (isPair) at += 1;
  }
  return joined;
}

/** A line without bullets, table pipes, emphasis and backticks. */
function plain(line: string): string {
  return line
    .replace(/[`*|]/g, " ")
    .replace(/\s+/g, " ")
    .replace(/^ ?(?:[-+•]|#+|\d{1,3}[.)]) /, "")
    .trim();
}
